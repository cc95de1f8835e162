package onsite.runner.run;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import onsite.runner.language.StdioProgram;
import onsite.runner.sandbox.ExecutableFinder;
import onsite.runner.sandbox.PrivateNetwork;
import onsite.runner.sandbox.Sandbox;
import onsite.runner.sandbox.SandboxSpec;
import onsite.runner.sandbox.SandboxSpec.Mount;
import onsite.runner.sandbox.SharedLibraries;

/// Runs standard-input programs, each in its own sandbox: one to completion, or several concurrently as a
/// [ProgramGroup]. Thread-safe.
public final class StdioRunner {
    private static final long FILE_BYTES_MAX = 16L << 20;
    private static final Path SHELL = Path.of("/bin/sh");

    private final Sandbox sandbox;
    private final boolean kernelBoundsMemory;
    private final List<Mount> tools = new ArrayList<>();
    private final Path head;

    /// @throws IOException if the system's `head` is missing
    public StdioRunner(Sandbox sandbox, SharedLibraries libraries) throws IOException {
        this.sandbox = sandbox;
        this.kernelBoundsMemory = sandbox.description().contains("cgroup");
        this.head = required("head");
        for (Path program : List.of(SHELL, head, required("mkdir"))) {
            tools.add(Mount.same(program));
            tools.addAll(libraries.mounts(List.of(program)));
        }
    }

    private StdioRunner(StdioRunner other, Sandbox sandbox) {
        this.sandbox = sandbox;
        this.kernelBoundsMemory = other.kernelBoundsMemory;
        this.head = other.head;
        tools.addAll(other.tools);
    }

    /// A runner whose networks are in this program's sandbox. All programs of a network share one sandbox.
    public StdioRunner inSandboxOf(StdioProgram program) {
        return new StdioRunner(this, program.sandbox().orElse(sandbox));
    }

    private static Path required(String program) throws IOException {
        return ExecutableFinder.find(program)
                .orElseThrow(() -> new IOException("the program " + program + " is missing"));
    }

    /// Runs a program to completion.
    ///
    /// @throws IOException if it couldn't be started
    public StdioRun run(LaunchSpec launch, StdinSource feed) throws IOException, InterruptedException {
        try (RunningProgram program = start(launch, Optional.empty(), Optional.empty())) {
            Thread feeding = Thread.ofPlatform().daemon().start(() -> feed(feed, program.input()));
            program.capture();
            StdioRun run = program.await();
            feeding.join();
            return run.requireStarted();
        }
    }

    private static void feed(StdinSource feed, OutputStream stream) {
        try (stream) {
            feed.write(stream);
        } catch (IOException e) {
            // it exited before reading everything, which is allowed
        }
    }

    /// Creates a job without a network. Its programs can still be piped together with [RunningProgram#passTo].
    public ProgramGroup job() {
        return new ProgramGroup(this, Optional.empty(), Optional.empty());
    }

    /// Creates a job whose programs can reach each other on `localhost`, and nothing else.
    ///
    /// @param shared a folder that they can all write to, without a size limit; the caller deletes it
    /// @throws IOException if this machine doesn't support private networks
    public ProgramGroup networked(Optional<Path> shared) throws IOException {
        shared.map(Path::toFile).ifPresent(folder -> {
            folder.setReadable(true, false);
            folder.setWritable(true, false);
            folder.setExecutable(true, false);
        });
        return new ProgramGroup(this, Optional.of(sandbox.network()), shared);
    }

    RunningProgram start(LaunchSpec launch, Optional<PrivateNetwork> network, Optional<Path> shared)
            throws IOException {
        String mark = UUID.randomUUID().toString();
        Sandbox chosen =
                network.isPresent() ? sandbox : launch.program().sandbox().orElse(sandbox);
        return new RunningProgram(
                launch, mark, chosen.start(confinement(launch, mark, shared), network), !kernelBoundsMemory);
    }

    private SandboxSpec confinement(LaunchSpec launch, String mark, Optional<Path> shared) {
        var mounts = new ArrayList<>(tools);
        mounts.addAll(launch.program().mounts());
        mounts.addAll(launch.mounts());
        var command = new ArrayList<>(launch.program().command());
        command.addAll(launch.arguments());
        RunLimits allowance = launch.allowance();
        String home = launch.program().home().toString();
        List<String> words = launch.feedback().isPresent()
                ? OutputFdShellWrapper.reporting(
                        command, home, head.toString(), launch.feedback().get(), mark)
                : OutputFdShellWrapper.plain(command, home);
        var environment = new java.util.TreeMap<>(launch.program().environment());
        environment.put("PATH", "/usr/bin:/bin");
        return new SandboxSpec(
                words,
                mounts,
                shared,
                environment,
                allowance.memoryBytes() + launch.program().overheadBytes(),
                allowance.processes() + launch.program().threads(),
                FILE_BYTES_MAX,
                FILE_BYTES_MAX,
                true,
                false);
    }
}
