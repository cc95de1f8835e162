package onsite.runner.sandbox;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// The processes of a sandbox. Closing it kills them, including those that nobody has been handed yet.
final class RunningProcesses implements AutoCloseable {
    private final Set<SandboxedProcess> running = ConcurrentHashMap.newKeySet();
    private final ReentrantReadWriteLock starting = new ReentrantReadWriteLock();
    private volatile boolean closed;

    interface Start {
        Process in(ResourceGroup group) throws IOException;
    }

    /// @param group is closed with the process, or right away if it can't start
    /// @param cleanUp runs after the process is closed and has exited, or if it can't start
    SandboxedProcess start(ResourceGroup group, Runnable cleanUp, Start start) throws IOException {
        starting.readLock().lock();
        try {
            if (closed) {
                throw new IOException("the judge is closing");
            }
            Process process = start.in(group);
            group.started(process.toHandle());
            var started = new SandboxedProcess(process, group, ended -> {
                var _ = process.onExit().thenRun(cleanUp).thenRun(() -> running.remove(ended));
            });
            running.add(started);
            return started;
        } catch (IOException | RuntimeException e) {
            group.close();
            cleanUp.run();
            throw e;
        } finally {
            starting.readLock().unlock();
        }
    }

    /// Waits a moment for the processes to exit and be cleaned up after.
    @Override
    public void close() {
        starting.writeLock().lock(); // waits for starts under way
        try {
            closed = true;
        } finally {
            starting.writeLock().unlock();
        }
        running.forEach(SandboxedProcess::close);
        for (int i = 0; i < 1_000 && !running.isEmpty(); i++) {
            LockSupport.parkNanos(2_000_000);
        }
    }
}
