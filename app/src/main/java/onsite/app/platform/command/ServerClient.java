package onsite.app.platform.command;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.terminal.Terminal;
import onsite.app.platform.web.AccessToken;

/// Forwards a command to the running server, and prints its output.
///
/// When a server is up, `onsite judge` runs only this class, so it must load no library, not even for logging: that
/// would take longer than the verdict.
///
/// @param content the content folder, absolute
public record ServerClient(Terminal terminal, Map<String, String> environment, Path userHome, Path content) {
    private static final int CONNECT_MILLIS_MAX = 1_000;

    /// The server sends something every 15 seconds.
    private static final int SILENCE_MILLIS_MAX = 40_000;

    /// The two line breaks after the headers, as an `int`.
    private static final int END_OF_HEADERS = 0x0d0a0d0a;

    /// @param exit empty if the caller has to run the command: there's no server of this build, or
    ///   it declined, or it stopped
    /// @param lines how many lines of standard output were printed, which shouldn't appear twice
    public record Reply(OptionalInt exit, int lines) {
        private static final Reply NONE = new Reply(OptionalInt.empty(), 0);
    }

    public Reply run(List<String> words) {
        try {
            DataFolder home = DataFolder.at(environment, userHome);
            Optional<RunningServerInfo> server = RunningServerInfo.find(home, environment);
            return server.isPresent() ? send(server.get(), home, words) : Reply.NONE;
        } catch (IOException | IllegalArgumentException e) {
            return Reply.NONE; // the caller reports what's wrong, if it matters without a server
        }
    }

    private Reply send(RunningServerInfo server, DataFolder home, List<String> words) throws IOException {
        Path directory = Path.of("").toAbsolutePath();
        var command =
                new RemoteCommandRequest(server.key(), directory, content, terminal.paint(), terminal.lively(), words);
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), server.port()), CONNECT_MILLIS_MAX);
            socket.setSoTimeout(SILENCE_MILLIS_MAX);
            socket.getOutputStream().write(request(command.bytes(), AccessToken.read(home)));
            var response = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            return isAccepted(response) ? print(response) : Reply.NONE;
        }
    }

    /// Uses HTTP/1.0 to avoid a chunked response.
    private static byte[] request(byte[] body, Optional<AccessToken> token) {
        var head = new StringBuilder("POST " + RemoteCommandRequest.PATH + " HTTP/1.0\r\n");
        head.append("Host: 127.0.0.1\r\nContent-Type: application/octet-stream\r\n");
        if (token.isPresent()) {
            head.append("Authorization: ").append(token.get().authorization()).append("\r\n");
        }
        head.append("Content-Length: ").append(body.length).append("\r\n\r\n");
        var request = new ByteArrayOutputStream();
        request.writeBytes(head.toString().getBytes(StandardCharsets.US_ASCII));
        request.writeBytes(body);
        return request.toByteArray();
    }

    /// Checks for status 200, and skips the headers.
    private static boolean isAccepted(DataInputStream response) throws IOException {
        byte[] status = response.readNBytes("HTTP/1.1 200".length());
        if (!new String(status, StandardCharsets.US_ASCII).endsWith(" 200")) {
            return false;
        }
        int lastFour = 0;
        while (lastFour != END_OF_HEADERS) {
            lastFour = (lastFour << Byte.SIZE) | response.readUnsignedByte();
        }
        return true;
    }

    private Reply print(DataInputStream frames) {
        int lines = 0;
        try {
            byte kind = frames.readByte();
            while (kind == RemoteCommandOutput.OUT || kind == RemoteCommandOutput.ERR) {
                byte[] bytes = frames.readNBytes(frames.readInt());
                var stream = kind == RemoteCommandOutput.OUT ? terminal.out() : terminal.err();
                stream.writeBytes(bytes);
                stream.flush();
                lines += kind == RemoteCommandOutput.OUT ? lineBreaks(bytes) : 0;
                kind = frames.readByte();
            }
            return new Reply(
                    kind == RemoteCommandOutput.EXIT ? OptionalInt.of(frames.readInt()) : OptionalInt.empty(), lines);
        } catch (IOException e) {
            return new Reply(OptionalInt.empty(), lines);
        }
    }

    private static int lineBreaks(byte[] bytes) {
        int count = 0;
        for (byte each : bytes) {
            count += each == '\n' ? 1 : 0;
        }
        return count;
    }
}
