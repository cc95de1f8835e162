package onsite.systems.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A private engine that a test or a benchmark may stop. It has its own port, and a folder that [#close] deletes.
public final class DisposableBackingService implements AutoCloseable {
    /// RabbitMQ needs three ports in a row.
    private static final int PORTS = 3;

    private final BackingService engine;
    private final Path folder;
    private final int port;

    /// Doesn't start it yet.
    public DisposableBackingService(BackingService engine) throws IOException {
        this.engine = engine;
        folder = Files.createTempDirectory("onsite-engine");
        // Started by root, an engine runs as a user of its own.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        // Below the ephemeral port range.
        int first = ThreadLocalRandom.current().nextInt(14_000, 17_000);
        port = IntStream.iterate(first, each -> each + PORTS)
                .filter(each -> IntStream.range(each, each + PORTS).allMatch(RunningSystem::isFree))
                .findFirst()
                .orElseThrow();
    }

    /// Whether this machine has Debian's packages of all engines.
    public static boolean installed() {
        return Stream.of("/usr/lib/postgresql", "/usr/bin/redis-server", "/usr/lib/rabbitmq")
                .allMatch(each -> Files.exists(Path.of(each)));
    }

    public String address() {
        return engine.address(port);
    }

    /// RabbitMQ reads `advanced.config` here, if it exists.
    public Path folder() {
        return folder;
    }

    /// The option that makes a system use this engine: see [LaunchOptions#options].
    public Map<String, String> option() {
        return Map.of(engine.option(), String.valueOf(port));
    }

    /// Returns once it accepts connections. It still has what it stored before a [#stop].
    public void start() throws IOException, InterruptedException {
        run("start", true);
    }

    public void stop() throws IOException, InterruptedException {
        run("stop", false);
    }

    private void run(String action, boolean up) throws IOException, InterruptedException {
        var arguments = List.of(action, engine.id(), String.valueOf(port), folder.toString());
        if (!BackingService.script(arguments, () -> BackingService.listens(port) == up)) {
            throw new IOException(engine.title() + " didn't " + action + ".");
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (BackingService.listens(port)) {
                stop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }
}
