package onsite.runner.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A growable array of 32-bit words.
final class IntList {
    private int[] words = new int[8];
    private int size;

    int size() {
        return size;
    }

    int get(int index) {
        return words[index];
    }

    void set(int index, int word) {
        words[index] = word;
    }

    void add(int word) {
        reserve(1);
        words[size++] = word;
    }

    /// Adds two words, the lower one first.
    void addLong(long value) {
        add((int) value);
        add((int) (value >>> 32));
    }

    void addAll(IntList others) {
        reserve(others.size);
        System.arraycopy(others.words, 0, words, size, others.size);
        size += others.size;
    }

    /// Pads the bytes to whole words.
    void addBytes(byte[] bytes) {
        int count = Math.ceilDiv(bytes.length, Integer.BYTES);
        reserve(count);
        littleEndian(Arrays.copyOf(bytes, count * Integer.BYTES)).asIntBuffer().get(words, size, count);
        size += count;
    }

    byte[] toBytes() {
        byte[] bytes = new byte[size * Integer.BYTES];
        littleEndian(bytes).asIntBuffer().put(words, 0, size);
        return bytes;
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void reserve(int more) {
        if (size + more > words.length) {
            words = Arrays.copyOf(words, Math.max(size + more, 2 * size));
        }
    }
}
