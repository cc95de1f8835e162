package onsite.harness;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Type;
import onsite.tests.GraphValue;
import onsite.tests.ListValue;
import onsite.tests.RandomListValue;
import onsite.tests.TreeValue;
import org.jspecify.annotations.Nullable;

/// Deserializes JSON into the values that an author's `Tests.java` receives.
@SuppressWarnings("IfChainToSwitch") // see the package's documentation
record AuthorInputReader(ValueCodec codec) {
    @Nullable
    Object read(Type type, JsonReader in) {
        if (type instanceof Type.Scalar scalar) {
            return switch (scalar) {
                case INT -> in.readInt();
                case LONG -> in.readLong();
                case DOUBLE -> in.readDouble();
                case BOOLEAN -> in.readBoolean();
                case STRING -> in.readString();
            };
        }
        if (type instanceof Type.ArrayOf array) {
            return readArray(array.element(), in);
        }
        if (type instanceof Type.ListOf list) {
            return readList(list.element(), in);
        }
        if (type instanceof Type.Linked linked) {
            return readNodes(linked, in);
        }
        throw new IllegalArgumentException(type + " has no values");
    }

    private Object readArray(Type element, JsonReader in) {
        if (element == Type.Scalar.INT) {
            return in.readInts();
        }
        List<@Nullable Object> values = readList(element, in);
        Object array = Array.newInstance(codec.classOf(element), values.size());
        for (int i = 0; i < values.size(); i++) {
            Array.set(array, i, values.get(i));
        }
        return array;
    }

    private List<@Nullable Object> readList(Type element, JsonReader in) {
        return in.<@Nullable Object>readList(() -> read(element, in));
    }

    private static Object readNodes(Type.Linked type, JsonReader in) {
        return switch (type) {
            case LIST_NODE -> readListNode(in);
            case TREE_NODE -> new TreeValue(readLevels(in));
            case GRAPH_NODE -> new GraphValue(in.readList(in::readInts).toArray(int[][]::new));
            case RANDOM_NODE -> readRandomList(in);
        };
    }

    private static ListValue readListNode(JsonReader in) {
        if (!in.skip("{\"values\":")) {
            return new ListValue(in.readInts(), -1);
        }
        int[] values = in.readInts();
        int cycle = -1;
        if (in.skip(",\"cycle\":")) {
            cycle = in.readInt();
        }
        in.expect('}');
        return new ListValue(values, cycle);
    }

    private static List<@Nullable Integer> readLevels(JsonReader in) {
        return in.<@Nullable Integer>readList(() -> in.skip("null") ? null : Integer.valueOf(in.readInt()));
    }

    private static RandomListValue readRandomList(JsonReader in) {
        var values = new ArrayList<Integer>();
        var randoms = new ArrayList<Integer>();
        in.expect('[');
        while (!in.endOfArray(values.isEmpty())) {
            in.expect('[');
            values.add(in.readInt());
            in.expect(',');
            randoms.add(in.skip("null") ? -1 : in.readInt());
            in.expect(']');
        }
        return new RandomListValue(unboxed(values), unboxed(randoms));
    }

    private static int[] unboxed(List<Integer> values) {
        return values.stream().mapToInt(Integer::intValue).toArray();
    }
}
