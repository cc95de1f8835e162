package onsite.app.platform.command;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.AtomicFile;
import onsite.catalog.snapshot.ContentSnapshot;

/// A server that is using a data folder. It writes a file there that tells the CLI its port. The CLI ignores the stale
/// file of a killed server.
///
/// @param started when the process started, in milliseconds; guards against pid reuse
/// @param build identifies the program's files and settings, so that the CLI never uses a server from another build
/// @param key proves that a client can read the data folder. Unlike the token, no browser has it
public record RunningServerInfo(int port, long pid, long started, String build, String key) {
    private static final Pattern FILE = Pattern.compile("server-\\d+\\.json");

    /// [RemoteCommandSender] can't afford a JSON library, and the launcher reads `pid`, too. Older builds
    /// wrote no key.
    private static final Pattern JSON =
            Pattern.compile("\\{\"port\":(\\d{1,5}),\"pid\":(\\d{1,18}),\"started\":(\\d{1,18}),"
                    + "\"build\":\"(\\w*)\"(?:,\"key\":\"([\\w-]*)\")?}");

    /// Process start times can shift when the system clock is corrected.
    private static final Duration DRIFT_MAX = Duration.ofSeconds(10);

    /// Writes the file that advertises this process's server.
    public static RunningServerInfo announce(DataFolder home, int port, Map<String, String> environment)
            throws IOException {
        ProcessHandle self = ProcessHandle.current();
        String key = UUID.randomUUID().toString();
        var server = new RunningServerInfo(port, self.pid(), started(self), build(environment), key);
        AtomicFile.write(server.file(home), server.json());
        return server;
    }

    private String json() {
        return "{\"port\":%s,\"pid\":%s,\"started\":%s,\"build\":\"%s\",\"key\":\"%s\"}"
                .formatted(port, pid, started, build, key);
    }

    public void withdraw(DataFolder home) throws IOException {
        Files.deleteIfExists(file(home));
    }

    /// Finds a live server for this data folder from the same build.
    public static Optional<RunningServerInfo> find(DataFolder home, Map<String, String> environment) {
        return find(home, server -> server.build.equals(build(environment)));
    }

    /// Finds a live server for this data folder from any build.
    public static Optional<RunningServerInfo> any(DataFolder home) {
        return find(home, _ -> true);
    }

    /// Returns this process's server, if the key matches.
    public static Optional<RunningServerInfo> own(DataFolder home, String key) {
        long self = ProcessHandle.current().pid();
        return find(home, server -> server.pid == self && !key.isEmpty() && server.has(key));
    }

    private boolean has(String given) {
        return MessageDigest.isEqual(key.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<RunningServerInfo> find(DataFolder home, Predicate<RunningServerInfo> wanted) {
        try (Stream<Path> files = Files.list(home.directory())) {
            return files.filter(
                            file -> FILE.matcher(file.getFileName().toString()).matches())
                    .flatMap(RunningServerInfo::read)
                    .filter(RunningServerInfo::isAlive)
                    .filter(wanted)
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /// Named by port, which is unique. The next server on that port overwrites a stale file.
    private Path file(DataFolder home) {
        return home.directory().resolve("server-" + port + ".json");
    }

    private static Stream<RunningServerInfo> read(Path file) {
        try {
            Matcher json = JSON.matcher(Files.readString(file));
            if (!json.matches()) {
                return Stream.empty();
            }
            return Stream.of(new RunningServerInfo(
                    Integer.parseInt(json.group(1)),
                    Long.parseLong(json.group(2)),
                    Long.parseLong(json.group(3)),
                    json.group(4),
                    Objects.requireNonNullElse(json.group(5), "")));
        } catch (IOException e) {
            return Stream.empty(); // not a server's file, or it was just deleted
        }
    }

    private boolean isAlive() {
        return ProcessHandle.of(pid)
                .filter(process -> Math.abs(started(process) - started) <= DRIFT_MAX.toMillis())
                .isPresent();
    }

    /// Whether the content folder is unchanged since this server started.
    public boolean hasRead(Path content) {
        return ContentSnapshot.isUnchangedSince(content, Instant.ofEpochMilli(started));
    }

    private static long started(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    private static String build(Map<String, String> environment) {
        var sum = new CRC32();
        sum.update(environment.getOrDefault("ONSITE_GO", "").getBytes(StandardCharsets.UTF_8));
        String[] classPath = System.getProperty("java.class.path").split(File.pathSeparator);
        Arrays.sort(classPath);
        for (String entry : classPath) {
            var file = new File(entry);
            String line = entry + " " + file.length() + " " + file.lastModified() + "\n";
            sum.update(line.getBytes(StandardCharsets.UTF_8));
        }
        return Long.toHexString(sum.getValue());
    }
}
