package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/// Removes cgroups after their processes were killed. The kernel refuses while the last process is still exiting, so
/// this kills any survivors and retries with backoff.
final class CgroupReaper implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 100;
    private static final long PAUSE_MILLIS_MAX = 100;

    private final Set<Path> remaining = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("cgroup-reaper").factory());
    private volatile boolean closed;

    void remove(List<Path> folders) {
        remaining.addAll(folders);
        if (closed) {
            sweep();
        } else {
            attempt(folders, 1);
        }
    }

    private void attempt(List<Path> folders, int attempt) {
        boolean left = false;
        for (Path folder : folders) {
            left |= !done(folder);
        }
        if (left && attempt < ATTEMPTS_MAX && !closed) {
            var _ = executor.schedule(() -> attempt(folders, attempt + 1), pauseMillis(attempt), TimeUnit.MILLISECONDS);
        }
    }

    private static long pauseMillis(int attempt) {
        return Math.min(PAUSE_MILLIS_MAX, 2L * attempt);
    }

    private boolean done(Path folder) {
        if (!remaining.contains(folder)) {
            return true;
        }
        boolean removed = removed(folder);
        if (removed) {
            remaining.remove(folder);
        }
        return removed;
    }

    static boolean removed(Path folder) {
        try {
            Files.delete(folder);
            return true;
        } catch (NoSuchFileException e) {
            return true;
        } catch (IOException e) {
            killMembers(folder);
            return false;
        }
    }

    /// Kills the processes left in a group. A sandbox that was killed during setup can have a child that hasn't yet
    /// set its parent-death signal.
    static void killMembers(Path folder) {
        members(folder).forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    }

    static LongStream members(Path folder) {
        try {
            return Files.readAllLines(folder.resolve("cgroup.procs")).stream().mapToLong(Long::parseLong);
        } catch (IOException e) {
            return LongStream.empty(); // the last of them has gone meanwhile
        }
    }

    private void sweep() {
        for (int attempt = 1; attempt < ATTEMPTS_MAX && !remaining.isEmpty(); attempt++) {
            remaining.removeIf(CgroupReaper::removed);
            if (!remaining.isEmpty()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis(attempt)));
            }
        }
    }

    /// Returns when every group is removed, or after a few seconds.
    @Override
    public void close() {
        closed = true;
        executor.shutdownNow();
        sweep();
    }
}
