package onsite.harness;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// One request to a harness, in any language. `onsite.runner.wire` describes the format.
///
/// @param kind [#TEST], [#PROGRAM], [#RECORD], or [#WEIGH] plus the number of live heap samples to take
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RequestFrame(int kind, byte[] body) {
    /// Run a test, and return its answer.
    public static final int TEST = 0;

    /// Run a test, and report its memory usage.
    public static final int WEIGH = 1;

    /// Replace the Java program by the classes in the lines that follow.
    public static final int PROGRAM = -1;

    /// Run a test, and report each of its steps before the answer. See `onsite.runner.recording`.
    public static final int RECORD = -2;

    static final int HEAD_BYTES = 8;

    public void writeTo(OutputStream out) throws IOException {
        out.write(littleEndian(new byte[HEAD_BYTES])
                .putInt(kind)
                .putInt(body.length)
                .array());
        out.write(body);
    }

    static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
