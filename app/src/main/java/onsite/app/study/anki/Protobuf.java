package onsite.app.study.anki;

import java.io.EOFException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Reads the few strings that Onsite needs from Anki's protobuf messages.
final class Protobuf {
    private Protobuf() {}

    /// Empty if the message lacks the field.
    static String text(byte[] message, int field) throws EOFException {
        List<byte[]> values = values(message, field);
        return values.isEmpty() ? "" : new String(values.getLast(), StandardCharsets.UTF_8);
    }

    /// Every value of a field that holds strings or messages.
    ///
    /// @throws EOFException if the message is damaged
    static List<byte[]> values(byte[] message, int field) throws EOFException {
        List<byte[]> values = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(message);
        while (in.hasRemaining()) {
            long key = varint(in);
            int wireType = (int) (key & 7);
            if (wireType == 0) {
                varint(in);
                continue;
            }
            long length = switch (wireType) {
                case 1 -> Long.BYTES;
                case 2 -> varint(in);
                case 5 -> Integer.BYTES;
                default -> -1;
            };
            if (length < 0 || length > in.remaining()) {
                throw new EOFException("a field is cut off");
            }
            var value = new byte[(int) length];
            in.get(value);
            if (key >>> 3 == field) {
                values.add(value);
            }
        }
        return values;
    }

    private static long varint(ByteBuffer in) throws EOFException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new EOFException("a number is cut off");
    }
}
