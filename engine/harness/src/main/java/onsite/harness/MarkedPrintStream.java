package onsite.harness;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// A submission's stdout, with a marker before the output of each test. A test that prints nothing gets no marker: most
/// don't print, and each write costs as much as a small test.
final class MarkedPrintStream extends PrintStream {
    private final Marked marked;

    MarkedPrintStream(OutputStream out) {
        this(new Marked(out));
    }

    private MarkedPrintStream(Marked marked) {
        super(marked, true, StandardCharsets.UTF_8); // a process that is killed can't flush
        this.marked = marked;
    }

    /// Sets the marker to write before the next output.
    void beginWith(String mark) {
        flush();
        marked.next(mark.getBytes(StandardCharsets.US_ASCII));
    }

    private static final class Marked extends OutputStream {
        private final OutputStream out;
        private byte[] mark = {};

        Marked(OutputStream out) {
            this.out = out;
        }

        synchronized void next(byte[] next) {
            mark = next;
        }

        private void writeMark() throws IOException {
            if (mark.length > 0) {
                out.write(mark);
                mark = new byte[0];
            }
        }

        @Override
        public synchronized void write(int oneByte) throws IOException {
            writeMark();
            out.write(oneByte);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            writeMark();
            out.write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }
    }
}
