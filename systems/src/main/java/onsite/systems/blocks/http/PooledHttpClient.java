package onsite.systems.blocks.http;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpVersion;

/// A blocking HTTP client for a local port, with a connection pool. Thread-safe.
///
/// The calling thread writes the request and reads the response. Java's `HttpClient` hands each request from thread to
/// thread, which takes more CPU time than our servers need to answer it.
///
/// A load balancer picks a server for each connection, not for each request. So we rotate through several connections,
/// and replace old ones: that's how a restarted server gets its share.
public final class PooledHttpClient implements AutoCloseable {
    /// The status 429: the server works, but this client has sent too many requests.
    public static final class Rejected extends IOException {
        Rejected(String message) {
            super(message);
        }
    }

    private static final int CONNECTIONS_MIN = 9;
    private static final Duration AGE_MAX = Duration.ofSeconds(10);
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int BUFFER_BYTES = 8_192;

    private final int port;
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final AtomicInteger open = new AtomicInteger();
    private volatile boolean closed;

    public PooledHttpClient(int port) {
        this.port = port;
    }

    /// Like [#send], without a body.
    public byte[] get(String path, String... headers) throws IOException {
        return send("GET", path, new byte[0], headers);
    }

    /// Like [#send], with a string body.
    public byte[] send(String method, String path, String body) throws IOException {
        return send(method, path, body.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the body of the response. Doesn't follow redirects.
    ///
    /// @param path encoded, with its query
    /// @param headers such as `X-Api-Key: ann`
    /// @throws IOException if the status is 400 or higher, or the server is silent for 10 seconds
    public byte[] send(String method, String path, byte[] body, String... headers) throws IOException {
        var head = new StringBuilder(method + " " + path + " HTTP/1.1\r\n");
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        head.append("Host: 127.0.0.1:" + port + "\r\nContent-Length: " + body.length + "\r\n\r\n");
        var request = new ByteArrayOutputStream(head.length() + body.length);
        request.writeBytes(head.toString().getBytes(StandardCharsets.US_ASCII));
        request.writeBytes(body);

        Answer answer;
        try {
            answer = exchange(request);
        } catch (IOException e) {
            // The server may have died halfway. A GET is idempotent, so retry once, as browsers do. A write may or may
            // not have happened.
            if (!method.equals("GET") || e instanceof SocketTimeoutException) {
                throw e;
            }
            answer = exchange(request);
        }
        if (answer.status >= 400) {
            String message = method + " " + path + ": HTTP " + answer.status;
            throw answer.status == 429 ? new Rejected(message) : new IOException(message);
        }
        return answer.body.toByteArray();
    }

    private Answer exchange(ByteArrayOutputStream request) throws IOException {
        Connection connection = take();
        boolean reusable = false;
        try {
            Answer answer = connection.exchange(request);
            reusable = !answer.last;
            return answer;
        } finally {
            if (reusable) {
                idle.add(connection);
            } else {
                connection.close();
            }
            if (closed) {
                close();
            }
        }
    }

    private Connection take() throws IOException {
        for (Connection next; open.get() >= CONNECTIONS_MIN && (next = idle.poll()) != null; ) {
            if (next.isUsable()) {
                return next;
            }
            next.close();
        }
        return new Connection();
    }

    /// Lets in-flight requests finish first.
    @Override
    public void close() {
        closed = true;
        for (Connection next; (next = idle.poll()) != null; ) {
            next.close();
        }
    }

    private final class Connection {
        private final SocketChannel channel;
        private final long opened = System.nanoTime();
        private final byte[] buffer = new byte[BUFFER_BYTES];

        Connection() throws IOException {
            channel = SocketChannel.open(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
            channel.socket().setTcpNoDelay(true);
            channel.socket().setSoTimeout(TIMEOUT_MILLIS);
            open.incrementAndGet();
        }

        /// The server may have hung up, or died, since the last response.
        boolean isUsable() {
            try {
                channel.configureBlocking(false);
                boolean silent = channel.read(ByteBuffer.wrap(buffer)) == 0;
                channel.configureBlocking(true);
                return silent && System.nanoTime() - opened < AGE_MAX.toNanos();
            } catch (IOException e) {
                return false;
            }
        }

        Answer exchange(ByteArrayOutputStream request) throws IOException {
            request.writeTo(channel.socket().getOutputStream());
            var input = channel.socket().getInputStream();
            var answer = new Answer();
            var parser = new HttpParser(answer);
            parser.setHeaderCacheSize(0); // it only pays off for a parser that lives long
            while (!answer.complete) {
                int count = input.read(buffer);
                if (count < 0 || answer.broken) {
                    throw new EOFException("Port " + port + " didn't finish its response.");
                }
                parser.parseNext(ByteBuffer.wrap(buffer, 0, count));
            }
            return answer;
        }

        void close() {
            open.decrementAndGet();
            try {
                channel.close();
            } catch (IOException e) {
                // It was broken anyway.
            }
        }
    }

    /// Collects a response from Jetty's parser. Returning `false` tells the parser to continue.
    private static final class Answer implements HttpParser.ResponseHandler {
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private int status;
        private boolean last;
        private boolean complete;
        private boolean broken;

        @Override
        public void startResponse(HttpVersion version, int code, String reason) {
            status = code;
        }

        @Override
        public void parsedHeader(HttpField field) {
            last |= field.getHeader() == HttpHeader.CONNECTION && field.contains("close");
        }

        @Override
        public boolean headerComplete() {
            return false;
        }

        @Override
        public boolean content(ByteBuffer part) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            body.writeBytes(bytes);
            return false;
        }

        @Override
        public boolean contentComplete() {
            return false;
        }

        @Override
        public boolean messageComplete() {
            complete = true;
            return true;
        }

        @Override
        public void earlyEOF() {
            broken = true;
        }
    }
}
