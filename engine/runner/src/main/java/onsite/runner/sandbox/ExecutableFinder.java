package onsite.runner.sandbox;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Finds executables on the host.
public final class ExecutableFinder {
    private static final List<String> USUAL =
            List.of("/usr/local/bin", "/usr/bin", "/bin", "/usr/sbin", "/sbin", "/opt/homebrew/bin");

    private ExecutableFinder() {}

    /// The program of this name that is found first on the PATH or in the usual folders.
    public static Optional<Path> find(String name) {
        return all(name).stream().findFirst();
    }

    /// Every program of this name, in the order of the PATH and then of the usual folders.
    public static List<Path> all(String name) {
        return folders().stream()
                .map(folder -> folder.resolve(name))
                .filter(path -> Files.isRegularFile(path) && Files.isExecutable(path))
                .toList();
    }

    private static Set<Path> folders() {
        var folders = new LinkedHashSet<Path>();
        String path = System.getenv("PATH");
        for (String folder : path == null ? new String[0] : path.split(File.pathSeparator)) {
            try {
                if (!folder.isBlank()) {
                    folders.add(Path.of(folder));
                }
            } catch (InvalidPathException e) {
                // skip an invalid PATH entry
            }
        }
        USUAL.forEach(folder -> folders.add(Path.of(folder)));
        return folders;
    }

    /// Runs a host program outside the sandbox and returns its output; empty if it fails. For finding toolchains
    /// only.
    public static Optional<String> outputOf(List<String> command) {
        return outputOf(command, _ -> {});
    }

    /// @param failure gets the reason if it fails
    public static Optional<String> outputOf(List<String> command, Consumer<String> failure) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output =
                    new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            int status = process.waitFor();
            if (status == 0) {
                return Optional.of(output);
            }
            failure.accept(output.isBlank() ? "it exited with status " + status : output);
            return Optional.empty();
        } catch (IOException e) {
            failure.accept(String.valueOf(e.getMessage()));
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
