package onsite.harness;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import onsite.exercise.Type;
import org.jspecify.annotations.Nullable;

/// Decodes one test's values from the columnar binary format that `onsite.runner.wire` describes.
///
/// A fresh JVM interprets this code, so it copies in bulk wherever it can.
@SuppressWarnings("IfChainToSwitch") // see the package's documentation
final class ColumnReader {
    private final byte[] bytes;
    private final ByteBuffer in;
    private final ValueCodec codec;
    private final SubmissionNodes nodes;

    ColumnReader(byte[] test, ValueCodec codec, SubmissionNodes nodes) {
        this.bytes = test;
        this.in = RequestFrame.littleEndian(test);
        this.codec = codec;
        this.nodes = nodes;
    }

    int number() {
        return in.getInt();
    }

    int[] numbers(int count) {
        int[] values = new int[count];
        in.asIntBuffer().get(values);
        skip(Integer.BYTES * count);
        return values;
    }

    /// @return an array of the type's class; [#element] reads it
    Object column(Type type, int count) {
        if (type instanceof Type.Scalar scalar) {
            return switch (scalar) {
                case INT -> numbers(count);
                case LONG -> longs(count);
                case DOUBLE -> doubles(count);
                case BOOLEAN -> booleans(count);
                case STRING -> strings(count);
            };
        }
        @Nullable Object[] values = (Object[]) Array.newInstance(codec.classOf(type), count);
        if (type instanceof Type.ArrayOf array) {
            readArrays(array.element(), values);
        } else if (type instanceof Type.ListOf list) {
            readLists(list.element(), values);
        } else {
            int[][] nodeValues = new int[count][];
            int[][] links = new int[count][];
            readArrays(Type.Scalar.INT, nodeValues);
            readArrays(Type.Scalar.INT, links);
            for (int i = 0; i < count; i++) {
                values[i] = nodes.build((Type.Linked) type, nodeValues[i], links[i]);
            }
        }
        return values;
    }

    /// Avoids [Array#get] where possible: that's a native call, which takes several times as long.
    static @Nullable Object element(Object column, int index) {
        if (column instanceof int[] ints) {
            return ints[index];
        }
        return column instanceof Object[] objects ? objects[index] : Array.get(column, index);
    }

    private void readArrays(Type element, @Nullable Object[] arrays) {
        int[] lengths = numbers(arrays.length);
        Object all = column(element, sum(lengths));
        if (arrays.length == 1) {
            arrays[0] = all;
            return;
        }
        for (int i = 0, at = 0; i < arrays.length; at += lengths[i++]) {
            if (all instanceof int[] ints) {
                arrays[i] = Arrays.copyOfRange(ints, at, at + lengths[i]);
            } else {
                Object array = Array.newInstance(codec.classOf(element), lengths[i]);
                System.arraycopy(all, at, array, 0, lengths[i]);
                arrays[i] = array;
            }
        }
    }

    private void readLists(Type element, @Nullable Object[] lists) {
        int[] lengths = numbers(lists.length);
        Object all = column(element, sum(lengths));
        for (int i = 0, at = 0; i < lists.length; i++) {
            List<@Nullable Object> list = new ArrayList<>(lengths[i]);
            for (int end = at + lengths[i]; at < end; at++) {
                list.add(element(all, at));
            }
            lists[i] = list;
        }
    }

    private long[] longs(int count) {
        long[] values = new long[count];
        in.asLongBuffer().get(values);
        skip(Long.BYTES * count);
        return values;
    }

    private double[] doubles(int count) {
        double[] values = new double[count];
        in.asDoubleBuffer().get(values);
        skip(Double.BYTES * count);
        return values;
    }

    private boolean[] booleans(int count) {
        int[] numbers = numbers(count);
        boolean[] values = new boolean[count];
        for (int i = 0; i < count; i++) {
            values[i] = numbers[i] != 0;
        }
        return values;
    }

    private String[] strings(int count) {
        int[] lengths = numbers(count);
        String[] values = new String[count];
        int at = in.position();
        for (int i = 0; i < count; at += lengths[i++]) {
            values[i] = new String(bytes, at, lengths[i], StandardCharsets.UTF_8);
        }
        in.position(Integer.BYTES * Math.ceilDiv(at, Integer.BYTES));
        return values;
    }

    private void skip(int bytes) {
        in.position(in.position() + bytes);
    }

    private static int sum(int[] lengths) {
        int sum = 0;
        for (int length : lengths) {
            sum += length;
        }
        return sum;
    }
}
