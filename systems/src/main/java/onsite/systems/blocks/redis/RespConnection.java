package onsite.systems.blocks.redis;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// One end of a connection that speaks RESP, the protocol of Redis. The command `GET name` travels
/// as `*2 $3 GET $4 name`, with a line break for each space. Each word announces its length, so it
/// may contain anything.
///
/// Redis values are bytes. Here they are strings in Latin-1, which has exactly one character for
/// each byte. Java stores these in one byte each, too.
public final class RespConnection implements Closeable {
    /// A request that we can't accept. The message is the error reply.
    public static final class BadRequest extends IOException {
        private final boolean fatal;

        BadRequest(String message, boolean fatal) {
            super(message);
            this.fatal = fatal;
        }

        static BadRequest protocol(String problem) {
            return new BadRequest("ERR Protocol error: " + problem, true);
        }

        /// Whether we can't tell where the next command begins.
        public boolean fatal() {
            return fatal;
        }
    }

    public static final int COMMAND_BYTES_MAX = 16 << 20;

    /// The approximate JVM overhead per argument.
    private static final int WORD_BYTES = 48;

    private static final int BULK_BYTES_MAX = 512 << 20;
    private static final int LINE_LENGTH_MAX = 64 << 10;

    private final Socket socket;
    private final ReadAheadInput backlog;
    private final InputStream in;
    private final OutputStream out;

    public RespConnection(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true); // don't hold back a small reply to wait for more
        backlog = new ReadAheadInput(socket);
        in = new BufferedInputStream(backlog);
        out = new BufferedOutputStream(backlog.output());
    }

    /// Call it now and then from another thread, so that long pipelines can't get stuck. See
    /// [ReadAheadInput].
    public void relieve() {
        try {
            backlog.relieve();
        } catch (IOException e) {
            try {
                close();
            } catch (IOException again) {
                // The writing thread will notice.
            }
        }
    }

    /// Whether more input is waiting. Then our replies can be batched, which makes pipelines fast.
    public boolean hasMore() throws IOException {
        return in.available() > 0;
    }

    /// Waits for the next command.
    ///
    /// @param trusted tests the first word: whether the command is exempt from the size limit
    /// @return its words; none for an empty line
    /// @throws EOFException if the other side has closed the connection
    public List<String> readCommand(Predicate<String> trusted) throws IOException {
        String line = readLine();
        if (!line.startsWith("*")) { // typed by hand, say with telnet
            return InlineCommandParser.words(line)
                    .orElseThrow(() -> BadRequest.protocol("unbalanced quotes in request"));
        }
        long room = COMMAND_BYTES_MAX;
        var words = new ArrayList<String>();
        int count = length(line, Long.MIN_VALUE, Integer.MAX_VALUE, "multibulk");
        for (int i = 0; i < count; i++) {
            String header = readLine();
            if (!header.startsWith("$")) {
                throw BadRequest.protocol("expected '$', got '" + (header + " ").charAt(0) + "'");
            }
            int length = length(header, 0, BULK_BYTES_MAX, "bulk");
            room -= length + WORD_BYTES;
            if (room < 0) {
                in.skipNBytes(length);
            } else {
                words.add(read(length));
                room = i == 0 && trusted.test(words.getFirst()) ? Long.MAX_VALUE : room;
            }
            in.skipNBytes(2);
        }
        if (room < 0) {
            throw new BadRequest("ERR this cache accepts at most 16 MB in one command", false);
        }
        return words;
    }

    /// Waits for the next reply, and returns it as it came.
    public String readReply() throws IOException {
        String line = readLine();
        var reply = new StringBuilder(line).append("\r\n").append(read(Reply.bytes(line)));
        for (int missing = Reply.parts(line); missing > 0; missing--) {
            reply.append(readReply());
        }
        return reply.toString();
    }

    private static int length(String line, long min, int max, String kind) throws BadRequest {
        var length = RedisNumbers.whole(line.substring(1));
        if (length.isEmpty() || length.getAsLong() < min || length.getAsLong() > max) {
            throw BadRequest.protocol("invalid " + kind + " length");
        }
        return (int) Math.max(0, length.getAsLong());
    }

    private String readLine() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            if (line.length() == LINE_LENGTH_MAX) {
                throw BadRequest.protocol("too big inline request");
            }
            line.append((char) next);
        }
        int end = line.length() - 1;
        return end >= 0 && line.charAt(end) == '\r' ? line.substring(0, end) : line.toString();
    }

    private String read(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public void write(List<String> command) throws IOException {
        write("*" + command.size() + "\r\n");
        for (String word : command) {
            write(Reply.bulk(word));
        }
    }

    /// Call [#flush] when there is nothing more to write for now.
    public void write(String reply) throws IOException {
        out.write(reply.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Sends a command, and waits for its reply.
    public String ask(List<String> command) throws IOException {
        write(command);
        flush();
        return readReply();
    }

    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
