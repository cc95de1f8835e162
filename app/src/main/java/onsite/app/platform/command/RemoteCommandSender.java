package onsite.app.platform.command;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.Terminal;

/// Forwards a command to the running server, and prints its output.
///
/// When a server is up, `onsite judge` runs only this class and its client, so they
/// must load no library, not even for logging: that would take longer than the verdict.
///
/// @param content the content folder, absolute
public record RemoteCommandSender(Terminal terminal, Map<String, String> environment, Path userHome, Path content) {
    /// The server sends something every 15 seconds.
    private static final Duration SILENCE_MAX = Duration.ofSeconds(40);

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
        HttpURLConnection connection = new LocalServerClient(home, () -> server)
                .open(RemoteCommandRequest.PATH, "application/octet-stream", command.bytes(), SILENCE_MAX);
        try {
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK
                    ? print(new DataInputStream(connection.getInputStream()))
                    : Reply.NONE;
        } finally {
            connection.disconnect();
        }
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
