package onsite.runner.sandbox;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/// A Linux process in a session of its own. When it exits, its process group is killed.
///
/// A restricted thread mustn't use `ProcessBuilder`: that starts pooled threads, which would inherit the restrictions
/// and later do the server's other work. So this calls `posix_spawn`.
///
/// A virtual thread that blocks on one of its streams also blocks its carrier thread.
final class SessionLeader extends Process {
    private static final int SETSIGDEF_SETSIGMASK_SETSID = 0x04 | 0x08 | 0x80;
    private static final int STRUCT_BYTES = 512; // more than any of glibc's opaque types here
    private static final int P_PID = 1;
    private static final int WEXITED = 4;
    private static final int WNOWAIT = 0x01000000;
    private static final int CLD_EXITED = 1;

    /// Decides on which thread a process starts.
    interface Spawner {
        void run(Spawn spawn) throws IOException;
    }

    /// The call that starts a process. It opens no file and starts no thread.
    interface Spawn {
        void call() throws IOException;
    }

    private final ProcessHandle handle;
    private final OutputStream input;
    private final InputStream output;
    private final InputStream errors;
    private final CountDownLatch exited = new CountDownLatch(1);
    private final CompletableFuture<Process> exit = new CompletableFuture<>();
    private volatile int status;

    private SessionLeader(ProcessHandle handle, OutputStream input, InputStream output, InputStream errors) {
        this.handle = handle;
        this.input = new BufferedOutputStream(input);
        this.output = new BufferedInputStream(output);
        this.errors = new BufferedInputStream(errors);
    }

    /// @param command its first word is an absolute path
    static SessionLeader start(List<String> command, Map<String, String> environment, Spawner spawner)
            throws IOException {
        var descriptors = new ArrayList<Integer>(); // a reading and a writing end for each stream
        var streams = new ArrayList<Closeable>();
        try (Arena arena = Arena.ofShared()) {
            for (int i = 0; i < 3; i++) {
                MemorySegment ends = arena.allocate(JAVA_INT, 2);
                Libc.require(SystemCall.PIPE2, ends.address(), Libc.O_CLOEXEC);
                descriptors.addAll(List.of(ends.get(JAVA_INT, 0), ends.get(JAVA_INT, 4)));
            }
            var input = new FileOutputStream("/proc/self/fd/" + descriptors.get(1));
            streams.add(input);
            var output = new FileInputStream("/proc/self/fd/" + descriptors.get(2));
            streams.add(output);
            var errors = new FileInputStream("/proc/self/fd/" + descriptors.get(4));
            streams.add(errors);
            List<Integer> theirs = List.of(descriptors.get(0), descriptors.get(3), descriptors.get(5));
            int pid = spawn(arena, command, environment, theirs, spawner);
            var process = new SessionLeader(ProcessHandle.of(pid).orElseThrow(), input, output, errors);
            Thread.ofPlatform().daemon().name("reaper-" + pid).start(process::reap);
            streams.clear();
            return process;
        } finally {
            descriptors.forEach(Libc::close);
            streams.forEach(SessionLeader::closeQuietly);
        }
    }

    private static int spawn(
            Arena arena, List<String> command, Map<String, String> environment, List<Integer> streams, Spawner spawner)
            throws IOException {
        long attributes = arena.allocate(STRUCT_BYTES, 8).address();
        Libc.require("posix_spawnattr_init", attributes);
        Libc.require("posix_spawnattr_setflags", attributes, SETSIGDEF_SETSIGMASK_SETSID);
        MemorySegment allSignals = arena.allocate(STRUCT_BYTES, 8).fill((byte) -1);
        Libc.require("posix_spawnattr_setsigdefault", attributes, allSignals.address());
        long actions = arena.allocate(STRUCT_BYTES, 8).address();
        Libc.require("posix_spawn_file_actions_init", actions);
        try {
            for (int i = 0; i < streams.size(); i++) {
                Libc.require("posix_spawn_file_actions_adddup2", actions, streams.get(i), i);
            }
            Libc.require("posix_spawn_file_actions_addclosefrom_np", actions, streams.size());
            MemorySegment pid = arena.allocate(JAVA_INT);
            List<String> variables = environment.entrySet().stream()
                    .map(each -> each.getKey() + "=" + each.getValue())
                    .toList();
            long[] arguments = {
                pid.address(),
                Libc.string(arena, command.getFirst()),
                actions,
                attributes,
                Libc.strings(arena, command),
                Libc.strings(arena, variables)
            };
            spawner.run(() -> Libc.require("posix_spawn", arguments));
            return pid.get(JAVA_INT, 0);
        } finally {
            Libc.require("posix_spawn_file_actions_destroy", actions);
        }
    }

    /// Kills the group before it reaps the leader, so that the group's number can't be somebody else's.
    private void reap() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(128, 8); // siginfo_t
            await(info, WEXITED | WNOWAIT);
            var _ = Libc.call(SystemCall.KILL, -pid(), Libc.SIGKILL);
            await(info, WEXITED);
            status = info.get(JAVA_INT, 24) + (info.get(JAVA_INT, 8) == CLD_EXITED ? 0 : 128);
        }
        closeQuietly(input);
        exited.countDown();
        exit.complete(this);
    }

    private void await(MemorySegment info, int options) {
        long result;
        do {
            result = Libc.call(SystemCall.WAITID, P_PID, pid(), info.address(), options, 0);
        } while (result == -Libc.EINTR);
    }

    private static void closeQuietly(Closeable stream) {
        try {
            stream.close();
        } catch (IOException _) {
            // its reader is gone
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return input;
    }

    @Override
    public InputStream getInputStream() {
        return output;
    }

    @Override
    public InputStream getErrorStream() {
        return errors;
    }

    @Override
    public int waitFor() throws InterruptedException {
        exited.await();
        return status;
    }

    @Override
    public boolean isAlive() {
        return exited.getCount() > 0;
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("the process hasn't exited");
        }
        return status;
    }

    @Override
    public CompletableFuture<Process> onExit() {
        return exit.copy();
    }

    @Override
    public ProcessHandle toHandle() {
        return handle;
    }

    @Override
    public void destroy() {
        handle.destroyForcibly();
        Stream.of(input, output, errors).forEach(SessionLeader::closeQuietly);
    }
}
