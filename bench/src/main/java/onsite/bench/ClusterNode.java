package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A server, a worker or the database of a [Cluster], which can be killed and started again.
final class ClusterNode {
    private static final Duration START_MAX = Duration.ofMinutes(5);

    private final ProcessBuilder command;
    private final Path log;
    private final Pattern ready;
    private final boolean withChildren;
    private volatile @Nullable Process process;
    private volatile String said = "";
    private int logged;
    private double earlierSeconds;

    /// @param ready a regex for its output once it has started
    /// @param withChildren whether its child processes are part of it, as PostgreSQL's are
    ClusterNode(ProcessBuilder command, Path log, String ready, boolean withChildren) {
        this.command = command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        this.log = log;
        this.ready = Pattern.compile(ready);
        this.withChildren = withChildren;
    }

    synchronized void start() throws IOException {
        logged = Files.exists(log) ? log().length() : 0;
        process = command.start();
    }

    void awaitReady() throws IOException, InterruptedException {
        long end = System.nanoTime() + START_MAX.toNanos();
        while (true) {
            Matcher found = ready.matcher(log());
            if (found.find(logged)) {
                said = found.group();
                return;
            }
            if (Objects.requireNonNull(process).waitFor(100, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new IOException(log.getFileName() + " shows no start:\n" + log());
            }
        }
    }

    /// The output that matched `ready`.
    String said() {
        return said;
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /// Sends SIGKILL.
    synchronized void kill() throws InterruptedException {
        Process running = Objects.requireNonNull(process);
        earlierSeconds = cpuSeconds();
        List<ProcessHandle> parts = withChildren ? running.descendants().toList() : List.of();
        running.destroyForcibly();
        parts.forEach(ProcessHandle::destroyForcibly);
        running.waitFor();
        process = null;
    }

    /// CPU time, summed across restarts.
    synchronized double cpuSeconds() {
        Process running = process;
        if (running == null) {
            return earlierSeconds;
        }
        double seconds = earlierSeconds + MachineInfo.cpuSeconds(running.pid());
        if (withChildren) {
            seconds += MachineInfo.childrenCpuSeconds(running.pid());
            seconds += running.descendants()
                    .mapToLong(ProcessHandle::pid)
                    .mapToDouble(MachineInfo::cpuSeconds)
                    .sum();
        }
        return seconds;
    }

    void stop() throws InterruptedException {
        Process running = process;
        if (running != null) {
            running.destroy();
            if (!running.waitFor(20, TimeUnit.SECONDS)) {
                kill();
            }
        }
    }
}
