package onsite.runner.run;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Splits a submission's output by test, using the markers that the harness writes. A test that prints nothing may have
/// no marker.
///
/// Reads on one thread until the stream ends, keeps the start of each part, and counts all bytes.
final class OutputSplitter {
    private static final int KEPT_PER_TEST = 4 << 10;
    private static final int KEPT_TOTAL = 256 << 10;
    private static final int MARK = 1;
    private static final int INDEX_DIGITS_MAX = 10;

    private final byte[] mark;
    private volatile int marksMax;
    private final long bytesMax;
    private final Runnable tooMuch;
    private final List<String> parts = new ArrayList<>();
    private ByteArrayOutputStream part = new ByteArrayOutputStream();
    private long bytes;
    private long kept;

    /// @param tooMuch called once when more than `bytesMax` bytes were printed
    OutputSplitter(String nonce, long bytesMax, Runnable tooMuch) {
        this.mark = (nonce + " ").getBytes(StandardCharsets.US_ASCII);
        this.bytesMax = bytesMax;
        this.tooMuch = tooMuch;
    }

    /// @param tests how many there are in all; other markers are forged, and are treated as output
    void expectMarks(int tests) {
        marksMax = tests;
    }

    void read(InputStream stream) {
        try {
            var in = new BufferedInputStream(stream, 1 << 16);
            for (int b = in.read(); b >= 0; b = in.read()) {
                int test = b == MARK && parts.size() < marksMax ? marked(in) : -1;
                if (test < 0) {
                    keep(b);
                } else {
                    endPart();
                    skipTo(test);
                }
            }
        } catch (IOException e) {
            // the process was killed during the read; keep what arrived
        }
    }

    /// Reads the rest of a marker.
    ///
    /// @return the index of its test; -1 if it isn't a marker, or is for an earlier test
    private int marked(BufferedInputStream in) throws IOException {
        in.mark(mark.length + INDEX_DIGITS_MAX + 1);
        for (byte expected : mark) {
            if (in.read() != expected) {
                in.reset();
                return -1;
            }
        }
        int test = 0;
        for (int digits = 0; digits <= INDEX_DIGITS_MAX; digits++) {
            int b = in.read();
            if (b == '\n' && test >= parts.size() && test < marksMax) {
                return test;
            }
            if (b < '0' || b > '9' || test > marksMax) {
                break;
            }
            test = 10 * test + b - '0';
        }
        in.reset();
        return -1;
    }

    /// Adds empty parts for the preceding tests that had no marker.
    private synchronized void skipTo(int test) {
        while (parts.size() <= test) {
            parts.add("");
        }
    }

    private void keep(int b) {
        if (part.size() < KEPT_PER_TEST && kept < KEPT_TOTAL) {
            part.write(b);
            kept++;
        }
        if (++bytes == bytesMax + 1) {
            tooMuch.run();
        }
    }

    private synchronized void endPart() {
        parts.add(text());
        part = new ByteArrayOutputStream();
    }

    private String text() {
        String text = part.toString(StandardCharsets.UTF_8);
        return part.size() == KEPT_PER_TEST ? text + "…" : text;
    }

    /// What has been read so far.
    synchronized List<String> parts() {
        return Stream.concat(parts.stream(), Stream.of(text())).toList();
    }
}
