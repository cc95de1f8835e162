package onsite.systems.blocks.http;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.ThreadLocalRandom;

/// A minimal WebSocket client (RFC 6455) for text messages to a local port. One thread reads, and any may send.
///
/// Like [PooledHttpClient], it exists because Java's own client takes too much CPU time away from the servers. It
/// trusts its server, so don't use it for others.
final class TextWebSocket implements AutoCloseable {
    private static final int TEXT = 1;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int HANDSHAKE_MILLIS_MAX = 10_000;

    private final Socket socket;
    private final DataInputStream input;

    /// @param path encoded, with its query
    /// @throws IOException if the server is down or refuses
    TextWebSocket(int port, String path) throws IOException {
        socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port);
        try {
            socket.setTcpNoDelay(true);
            input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            socket.setSoTimeout(HANDSHAKE_MILLIS_MAX);
            shakeHands(port, path);
            socket.setSoTimeout(0);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Sends the HTTP upgrade request (§4.1).
    private void shakeHands(int port, String path) throws IOException {
        String request = String.join(
                "\r\n",
                "GET " + path + " HTTP/1.1",
                "Host: 127.0.0.1:" + port,
                "Connection: Upgrade",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: " + Base64.getEncoder().encodeToString(random(16)),
                "\r\n");
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        var response = new StringBuilder();
        while (response.indexOf("\r\n\r\n") < 0) {
            response.append((char) input.readUnsignedByte());
        }
        if (response.indexOf("HTTP/1.1 101") != 0) {
            throw new IOException(path + ": " + response.substring(0, response.indexOf("\r\n")));
        }
    }

    /// Waits for the next text, which may come in several frames (§5.2, §5.4).
    ///
    /// @throws IOException once the connection has ended
    String read() throws IOException {
        var text = new ByteArrayOutputStream();
        while (true) {
            int first = input.readUnsignedByte();
            int size = input.readUnsignedByte();
            long length = size == 126 ? input.readUnsignedShort() : size == 127 ? input.readLong() : size;
            byte[] payload = new byte[Math.toIntExact(length)];
            input.readFully(payload);
            switch (first & 0x0F) {
                case CLOSE -> throw new EOFException("The server has hung up.");
                case PING -> send(PONG, payload);
                case PONG -> {}
                default -> {
                    text.writeBytes(payload);
                    if ((first & 0x80) != 0) { // the last frame
                        return text.toString(StandardCharsets.UTF_8);
                    }
                }
            }
        }
    }

    void send(String text) throws IOException {
        send(TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    private synchronized void send(int kind, byte[] payload) throws IOException {
        var frame = ByteBuffer.allocate(14 + payload.length).put((byte) (0x80 | kind));
        if (payload.length < 126) {
            frame.put((byte) (0x80 | payload.length));
        } else if (payload.length <= 0xFFFF) {
            frame.put((byte) (0x80 | 126)).putShort((short) payload.length);
        } else {
            frame.put((byte) (0x80 | 127)).putLong(payload.length);
        }
        byte[] mask = random(4); // clients must mask what they send (§5.3)
        frame.put(mask);
        for (int i = 0; i < payload.length; i++) {
            frame.put((byte) (payload[i] ^ mask[i % 4]));
        }
        socket.getOutputStream().write(frame.array(), 0, frame.position());
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // It was broken anyway.
        }
    }
}
