package onsite.runner.language;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.runner.sandbox.BuildFolder;
import onsite.runner.sandbox.Sandbox;
import onsite.runner.sandbox.SandboxSpec.Mount;

/// A built program that reads standard input and writes standard output, and can be started any number of times.
///
/// @param command without the arguments of a run
/// @param mounts the host files that it needs
/// @param home its working directory inside the sandbox, with all its source files, read-only
/// @param overheadBytes the runtime's memory on top of the program's limit
/// @param threads the runtime's threads on top of the program's own
/// @param folder on the host, which [#close()] deletes
/// @param sandbox the one that its toolchain passed the self-test in; empty for the runner's own
public record StdioProgram(
        List<String> command,
        List<Mount> mounts,
        Path home,
        Map<String, String> environment,
        long overheadBytes,
        int threads,
        Path folder,
        Optional<Sandbox> sandbox)
        implements AutoCloseable {

    public StdioProgram {
        command = List.copyOf(command);
        mounts = List.copyOf(mounts);
        environment = Map.copyOf(environment);
    }

    /// A program for the runner's own sandbox.
    public StdioProgram(
            List<String> command,
            List<Mount> mounts,
            Path home,
            Map<String, String> environment,
            long overheadBytes,
            int threads,
            Path folder) {
        this(command, mounts, home, environment, overheadBytes, threads, folder, Optional.empty());
    }

    public StdioProgram in(Sandbox tested) {
        return new StdioProgram(
                command, mounts, home, environment, overheadBytes, threads, folder, Optional.of(tested));
    }

    /// The same files, started in another way. Closing either program deletes them.
    public StdioProgram startedWith(List<String> otherCommand, Path otherHome, Map<String, String> variables) {
        return new StdioProgram(otherCommand, mounts, otherHome, variables, overheadBytes, threads, folder, sandbox);
    }

    @Override
    public void close() {
        BuildFolder.discard(folder);
    }
}
