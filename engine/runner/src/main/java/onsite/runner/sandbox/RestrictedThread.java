package onsite.runner.sandbox;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;

/// Starts a process from a thread that first gives up its privileges. Landlock, seccomp and capabilities belong to a
/// thread, and its children inherit them, so this needs no native helper.
///
/// Once restricted, the thread can't load Onsite's classes, and mustn't start other threads. It only spawns, and ends.
final class RestrictedThread implements SessionLeader.Spawner {
    private static final int PR_CAPBSET_DROP = 24;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int CAPABILITY_VERSION_3 = 0x20080522;
    private static final int SET_MODE_FILTER = 1;
    private static final int NEW_LISTENER = 1 << 3;
    private static final int EBUSY = 16;
    private static final long POLL_NANOS = 50_000;

    private final LandlockRuleset ruleset;
    private final byte[] filter;
    private final CompletableFuture<Long> listener;

    /// @param listener gets the descriptor for the [SeccompSupervisor], which must be waiting for it
    RestrictedThread(LandlockRuleset ruleset, byte[] filter, CompletableFuture<Long> listener) {
        this.ruleset = ruleset;
        this.filter = filter;
        this.listener = listener;
    }

    /// Returns once the thread is gone: it's inside the sandbox, so the new process could signal it.
    @Override
    public void run(SessionLeader.Spawn spawn) throws IOException {
        var spawned = new CompletableFuture<Long>();
        Thread.ofPlatform().daemon().name("restricted").start(() -> {
            try {
                long thread = Libc.call(SystemCall.GETTID);
                restrict();
                spawn.call();
                spawned.complete(thread);
            } catch (Throwable e) {
                spawned.completeExceptionally(e);
            }
        });
        // Polls, because waking a virtual thread from there can start a carrier, which would stay restricted.
        while (!spawned.isDone()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        try {
            Path thread = Path.of("/proc/self/task/" + spawned.join());
            while (Files.exists(thread)) {
                LockSupport.parkNanos(POLL_NANOS);
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }

    private void restrict() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int capability = 0;
            while (Libc.call(SystemCall.PRCTL, PR_CAPBSET_DROP, capability) == 0) { // only root can, or needs to
                capability++;
            }
            MemorySegment header = arena.allocateFrom(JAVA_INT, CAPABILITY_VERSION_3, 0);
            Libc.require(
                    SystemCall.CAPSET, header.address(), arena.allocate(24, 4).address());
            Libc.require(SystemCall.PRCTL, PR_SET_NO_NEW_PRIVS, 1);
            ruleset.restrictThisThread();
            MemorySegment program = arena.allocateFrom(
                    JAVA_LONG,
                    filter.length / 8,
                    arena.allocateFrom(JAVA_BYTE, filter).address());
            long descriptor = Libc.call(SystemCall.SECCOMP, SET_MODE_FILTER, NEW_LISTENER, program.address());
            if (descriptor == -EBUSY) {
                throw new IOException("another program already supervises system calls, as WSL does with mirrored"
                        + " networking. Install bubblewrap, or switch WSL to NAT networking");
            }
            if (descriptor < 0) {
                throw new IOException("the kernel refused the system call filter with error " + -descriptor);
            }
            listener.complete(descriptor);
        }
    }
}
