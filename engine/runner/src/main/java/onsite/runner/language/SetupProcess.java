package onsite.runner.language;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Language;

/// Runs a toolchain's own programs outside the sandbox, to compile what all submissions share.
public final class SetupProcess implements AutoCloseable {
    private final Language language;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public SetupProcess(Language language) {
        this.language = language;
    }

    /// @return its standard output
    /// @throws IOException with its first complaints, if it fails
    public String run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.start();
        running.add(process);
        try {
            process.getOutputStream().close();
            // Use pipes: a full disk would leave a file empty.
            CompletableFuture<List<String>> errors = lines(process.errorReader(StandardCharsets.UTF_8));
            CompletableFuture<List<String>> output = lines(process.inputReader(StandardCharsets.UTF_8));
            if (!closed && process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0) {
                return String.join("\n", output.join());
            }
            kill(process);
            throw new IOException(language.label() + " could not be prepared: "
                    + Stream.concat(errors.join().stream(), output.join().stream()) // Go complains on its output
                            .filter(line -> !line.matches("(In file included| +) from .*"))
                            .limit(5)
                            .collect(Collectors.joining("; ")));
        } finally { // after an interrupt, nothing may go on writing without the lock
            kill(process);
            running.remove(process);
        }
    }

    private static CompletableFuture<List<String>> lines(BufferedReader reader) {
        return CompletableFuture.supplyAsync(
                () -> reader.lines().toList(), Thread.ofPlatform().daemon()::start);
    }

    /// Leaves its streams open, unlike [Process#destroyForcibly].
    private static void kill(Process process) {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(each ->
                each.onExit().completeOnTimeout(each, 5, TimeUnit.SECONDS).join());
    }

    /// Kills what's running, with its child processes, so that nothing is written afterward.
    @Override
    public void close() {
        closed = true;
        running.forEach(SetupProcess::kill);
    }
}
