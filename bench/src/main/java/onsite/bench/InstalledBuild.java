package onsite.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A built checkout, packed and installed as users get it. Its own launcher would rebuild and train
/// in place; this way, the checkout is only read, and may belong to another account. To save
/// minutes, a run can use that launcher anyway: see [#trainInPlace].
final class InstalledBuild implements AutoCloseable {
    /// A change to any of these requires a new archive. Every build fills `lib` again.
    private static final List<String> PACKED = List.of("onsite", "scripts", "content", "app/target/onsite/lib");

    private static final Duration TRAINING_MAX = Duration.ofMinutes(3);

    private final Path checkout;
    private final boolean own;
    private final String name;
    private final Path folder;
    private final Path scratch;
    private final Path home;
    private @Nullable OnsiteServer server;
    private String judgeHelp = "";
    private boolean inPlace;

    /// @param kept holds archives and installations between runs
    /// @param scratch holds this run's data folders
    InstalledBuild(Path checkout, boolean own, Path kept, Path scratch) throws IOException, InterruptedException {
        this.checkout = checkout;
        this.own = own;
        this.name = own ? "this build" : commit(checkout);
        this.folder = kept.resolve(own ? "own" : Integer.toHexString(checkout.hashCode()));
        this.scratch = scratch;
        this.home = Files.createTempDirectory(scratch, "data");
    }

    private static String commit(Path checkout) throws InterruptedException {
        try {
            return Subprocesses.run("git", "-C", checkout.toString(), "rev-parse", "--short=8", "HEAD");
        } catch (IOException e) {
            return "other"; // git refuses to read another account's clone
        }
    }

    boolean isOwn() {
        return own;
    }

    String name() {
        return name;
    }

    /// Creates an empty folder that is deleted after the run.
    Path newFolder() throws IOException {
        return Files.createTempDirectory(scratch, "data");
    }

    private Path archive() {
        return folder.resolve("onsite.tar.gz");
    }

    private Path installation() {
        return folder.resolve("installed");
    }

    /// Instead of packing and installing, uses the checkout's own launcher, which may write to its `target` folders.
    void trainInPlace() throws IOException, InterruptedException {
        inPlace = true;
        Subprocesses.run(launcher(newFolder(), "--train"));
    }

    /// Makes the archive, unless the one from an earlier run is up to date.
    void pack() throws IOException, InterruptedException {
        if (Files.exists(archive()) && !hasChangedSince(archive().toFile().lastModified())) {
            return;
        }
        System.err.println("packing " + name);
        Folders.empty(folder);
        Path output = newFolder();
        Path script = checkout.resolve("scripts/package.sh");
        Subprocesses.run(script.toString(), "--output", output.toString());
        Files.move(Folders.first(output, ".tar.gz").orElseThrow(), archive());
        Folders.delete(output);
    }

    private boolean hasChangedSince(long millis) throws IOException {
        for (String part : PACKED) {
            try (Stream<Path> files = Files.walk(checkout.resolve(part))) {
                if (files.anyMatch(file -> file.toFile().lastModified() > millis)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Unpacks and starts it with empty caches. Returns once it has trained its class cache, so
    /// that later starts use that.
    ///
    /// @return milliseconds from unpacking to the first page
    double install(MachineIdleWaiter idle) throws IOException, InterruptedException {
        Folders.empty(installation());
        idle.await();
        long began = System.nanoTime();
        Subprocesses.run(
                "tar", "-C", installation().toString(), "-xzf", archive().toString());
        try (OnsiteServer first = start(newFolder())) {
            first.get("/problems");
            double millis = Samples.millisSince(began);
            Deadline end = Deadline.in(TRAINING_MAX);
            while (!isTrained()) {
                if (end.isOver()) {
                    throw new IOException("the first start made no class cache, onsite.aot");
                }
                Thread.sleep(500);
            }
            idle.await();
            return millis;
        }
    }

    boolean isTrained() throws IOException {
        Path caches = installation().resolve("cache/onsite");
        return Files.isDirectory(caches)
                && Folders.list(caches).stream().anyMatch(cache -> Files.exists(cache.resolve("onsite.aot")));
    }

    /// Starts an extra server, which the caller closes.
    OnsiteServer start(Path data) throws IOException {
        return OnsiteServer.start(launcher(data), data);
    }

    /// The server that judges throughout the run. Starts on first use.
    OnsiteServer server() throws IOException {
        if (server == null) {
            server = start(home);
        }
        return server;
    }

    /// Runs a command beside [#server], and returns what it printed.
    String run(String... words) throws IOException, InterruptedException {
        server();
        return Subprocesses.run(launcher(home, words));
    }

    /// Runs a command on a data folder, and ignores what it prints.
    ///
    /// @return its exit code
    int exitOf(Path data, List<String> words) throws IOException, InterruptedException {
        return launcher(data, words.toArray(String[]::new))
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    /// The data folder of [#server].
    Path home() {
        return home;
    }

    /// Whether `onsite judge` has `--no-explain`, which older builds lack.
    boolean hasNoExplain() throws IOException, InterruptedException {
        if (judgeHelp.isEmpty()) {
            judgeHelp = run("judge", "--help");
        }
        return judgeHelp.contains("--no-explain");
    }

    private ProcessBuilder launcher(Path data, String... words) {
        if (inPlace) {
            return OnsiteServer.launcher(checkout, data, words);
        }
        ProcessBuilder launcher = OnsiteServer.launcher(installation().resolve("onsite"), data, words);
        launcher.environment()
                .put("XDG_CACHE_HOME", installation().resolve("cache").toString());
        return launcher;
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
