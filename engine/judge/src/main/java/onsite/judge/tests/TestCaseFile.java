package onsite.judge.tests;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import onsite.runner.sandbox.CacheFile;

/// A compressed file of tests. A verdict may wait for tens of megabytes of it, so each text follows its length, which
/// is much faster to read than lines.
final class TestCaseFile {
    /// Part of each file's name. Change it whenever the format changes.
    static final String FORMAT = "v3";

    private static final int BUFFER_BYTES = 1 << 16;

    private TestCaseFile() {}

    /// Uses the fastest compression, because the user is waiting.
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    static void write(List<TestCase> tests, Path file) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new BufferedOutputStream(new FastGzip(bytes), BUFFER_BYTES))) {
            out.writeInt(tests.size());
            for (TestCase test : tests) {
                writeText(out, test.kind().name());
                writeText(out, test.name());
                out.writeInt(test.size());
                writeText(out, test.input());
                writeText(out, test.expected());
                writeText(out, test.followUp());
                out.writeInt(test.level().orElse(0));
            }
        }
        CacheFile.write(file, bytes.toByteArray());
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /// @throws IOException if the file is missing or damaged
    static List<TestCase> read(Path file) throws IOException {
        var tests = new ArrayList<TestCase>();
        try (InputStream stored = Files.newInputStream(file);
                var in = new DataInputStream(
                        new BufferedInputStream(new GZIPInputStream(stored, BUFFER_BYTES), BUFFER_BYTES))) {
            for (int left = in.readInt(); left > 0; left--) {
                tests.add(new TestCase(
                        TestCase.Kind.valueOf(readText(in)),
                        readText(in),
                        in.readInt(),
                        readText(in),
                        readText(in),
                        readText(in),
                        Optional.of(in.readInt()).filter(level -> level > 0)));
            }
            if (in.read() >= 0) { // only reading the end makes gzip compare its checksum
                throw new IOException(file + " is damaged");
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged", e);
        }
        return List.copyOf(tests);
    }

    private static String readText(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] bytes = in.readNBytes(length); // a damaged length allocates no more than the file holds
        if (bytes.length < length) {
            throw new EOFException();
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
