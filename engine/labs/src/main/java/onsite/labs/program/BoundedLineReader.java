package onsite.labs.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/// Reads lines from an untrusted program, with a limit on their length.
public final class BoundedLineReader {
    public static final int BYTES_MAX = 4 << 20;

    /// Thrown for a line longer than [#BYTES_MAX].
    public static final class TooLong extends IOException {
        private TooLong() {
            super("the program prints a line without end");
        }
    }

    private final InputStream in;
    private final byte[] buffer = new byte[1 << 16];
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();
    private int at;
    private int end;

    public BoundedLineReader(InputStream in) {
        this.in = in;
    }

    /// @throws IOException at the end, or if the line is too long
    public String next() throws IOException {
        begun.reset();
        while (begun.size() < BYTES_MAX) {
            for (int i = at; i < end; i++) {
                if (buffer[i] == '\n') {
                    begun.write(buffer, at, i - at);
                    at = i + 1;
                    return begun.toString(StandardCharsets.UTF_8);
                }
            }
            begun.write(buffer, at, end - at);
            at = 0;
            end = in.read(buffer);
            if (end < 0) {
                throw new IOException("the program has ended");
            }
        }
        throw new TooLong();
    }
}
