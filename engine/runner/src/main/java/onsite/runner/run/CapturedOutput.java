package onsite.runner.run;

import java.nio.charset.StandardCharsets;

/// The captured output of a program.
public final class CapturedOutput {
    private final byte[] bytes;

    /// @param bytes not copied, so the caller must not modify them afterward
    public CapturedOutput(byte[] bytes) {
        this.bytes = bytes;
    }

    public int size() {
        return bytes.length;
    }

    public byte at(int index) {
        return bytes[index];
    }

    /// Decodes a range as Latin-1, one character per byte.
    public String latin1(int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /// A prefix for display, with an ellipsis if it's truncated.
    public String beginning(int bytesMax) {
        return bytes.length <= bytesMax ? text() : new String(bytes, 0, bytesMax, StandardCharsets.UTF_8) + "…";
    }

    void writeTo(java.io.OutputStream out) throws java.io.IOException {
        out.write(bytes);
    }

    /// These bytes as another program's standard input.
    public StdinSource feed() {
        return this::writeTo;
    }
}
