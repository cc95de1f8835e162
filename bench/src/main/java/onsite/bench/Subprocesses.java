package onsite.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// Runs external programs to completion.
final class Subprocesses {
    private static final int MINUTES_MAX = 5;

    private Subprocesses() {}

    static String run(String... words) throws IOException, InterruptedException {
        return run(new ProcessBuilder(words));
    }

    /// @return what it printed
    /// @throws IOException with what it printed, unless it exits with 0 in time
    static String run(ProcessBuilder command) throws IOException, InterruptedException {
        // Use a file: a pipe would stay open as long as any background process that the program started.
        Path log = Files.createTempFile("onsite-bench", ".log");
        try {
            Process process = command.redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            String name = new File(command.command().getFirst()).getName();
            if (!process.waitFor(MINUTES_MAX, TimeUnit.MINUTES)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new IOException(name + " ran for over " + MINUTES_MAX + " minutes");
            }
            String printed = Files.readString(log).strip();
            if (process.exitValue() != 0) {
                throw new IOException(name + " exited with " + process.exitValue() + ": " + printed);
            }
            return printed;
        } finally {
            Files.delete(log);
        }
    }
}
