package onsite.harness;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.exercise.Signature;
import org.jspecify.annotations.Nullable;

/// Reads the judge's requests: UTF-8 lines and binary frames.
final class ProtocolReader {
    private final InputStream in;
    private byte[] buffer = new byte[1 << 16];
    private int at;
    private int end;

    ProtocolReader(InputStream in) {
        this.in = in;
    }

    /// @return the bytes of a line; null at the end of the stream
    byte @Nullable [] nextBytes() throws IOException {
        int scanned = at;
        while (true) {
            int newline = indexOfNewline(buffer, scanned, end);
            if (newline >= 0) {
                byte[] line = Arrays.copyOfRange(buffer, at, newline);
                at = newline + 1;
                return line;
            }
            scanned = end - at;
            makeRoom();
            int read = in.read(buffer, end, buffer.length - end);
            if (read < 0) {
                byte[] rest = Arrays.copyOfRange(buffer, at, end);
                at = end;
                return rest.length == 0 ? null : rest;
            }
            end += read;
        }
    }

    /// @return null at the end of the stream
    @Nullable
    RequestFrame nextFrame() throws IOException {
        byte[] head = new byte[RequestFrame.HEAD_BYTES];
        if (!fill(head)) {
            return null;
        }
        ByteBuffer numbers = RequestFrame.littleEndian(head);
        int kind = numbers.getInt();
        byte[] body = new byte[numbers.getInt()];
        return fill(body) ? new RequestFrame(kind, body) : null;
    }

    /// @return false if the stream ends first
    private boolean fill(byte[] bytes) throws IOException {
        for (int filled = 0; filled < bytes.length; ) {
            if (at == end) {
                at = 0;
                end = Math.max(0, in.read(buffer));
                if (end == 0) {
                    return false;
                }
            }
            int count = Math.min(end - at, bytes.length - filled);
            System.arraycopy(buffer, at, bytes, filled, count);
            at += count;
            filled += count;
        }
        return true;
    }

    private static int indexOfNewline(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == '\n') {
                return i;
            }
        }
        return -1;
    }

    /// Compacts the buffer, and doubles it if it's full.
    private void makeRoom() {
        System.arraycopy(buffer, at, buffer, 0, end - at);
        end -= at;
        at = 0;
        if (end == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * end);
        }
    }

    /// @return null at the end of the stream
    @Nullable
    String next() throws IOException {
        byte[] line = nextBytes();
        return line == null ? null : new String(line, StandardCharsets.UTF_8);
    }

    String require() throws IOException {
        String line = next();
        if (line == null) {
            throw new EOFException("the judge hung up");
        }
        return line;
    }

    int requireCount() throws IOException {
        return Integer.parseInt(require());
    }

    /// Reads a signature. The lines are `function`, the answer's location, and the method; or `class`, its name,
    /// the constructor, a count, and the methods. A name may be prefixed with its well-known alias and `|`.
    Signature requireSignature() throws IOException {
        if (require().equals("function")) {
            var answer = Signature.Answer.parse(require());
            return new Signature.Function(requireMethod(), answer);
        }
        String name = require();
        int bar = name.indexOf('|');
        var constructor = Signature.parseParameters(require());
        var methods = new Signature.Method[requireCount()];
        for (int i = 0; i < methods.length; i++) {
            methods[i] = requireMethod();
        }
        return new Signature.ClassOf(
                name.substring(bar + 1),
                constructor,
                Arrays.asList(methods),
                bar < 0 ? Optional.empty() : Optional.of(name.substring(0, bar)));
    }

    private Signature.Method requireMethod() throws IOException {
        String line = require();
        int bar = line.indexOf('|');
        var method = Signature.Method.parse(line.substring(bar + 1));
        return bar < 0 ? method : method.knownAs(line.substring(0, bar));
    }

    /// A count, then for each class its binary name and its bytes in Base64, separated by a space.
    Map<String, byte[]> requireClasses() throws IOException {
        int count = requireCount();
        var classes = new TreeMap<String, byte[]>();
        for (int i = 0; i < count; i++) {
            String line = require();
            int space = line.indexOf(' ');
            classes.put(line.substring(0, space), Base64.getDecoder().decode(line.substring(space + 1)));
        }
        return classes;
    }
}
