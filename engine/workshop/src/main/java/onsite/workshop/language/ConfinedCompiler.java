package onsite.workshop.language;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.workshop.sandbox.BuildFolder;
import onsite.workshop.sandbox.Confinement;
import onsite.workshop.sandbox.Confinement.Mount;
import onsite.workshop.sandbox.Deadline;
import onsite.workshop.sandbox.Exit;
import onsite.workshop.sandbox.MachineTrouble;
import onsite.workshop.sandbox.Sandbox;
import onsite.workshop.sandbox.SandboxedProcess;
import onsite.workshop.sandbox.SharedLibraries;
import onsite.workshop.sandbox.ShellQuoting;

/// Runs compilers that make one native program, in the sandbox, with bounded time.
final class ConfinedCompiler {
    private static final Path SHELL = Path.of("/bin/sh");
    private static final Path PROGRAM = Path.of("/judge/program");
    private static final Path HOME = Path.of("/judge/files");
    private static final int SAID_MAX = 256 << 10;
    private static final int ATTEMPTS_MAX = 3;
    private static final long PROGRAM_BYTES_MAX = 64L << 20;

    private final Sandbox sandbox;
    private final SharedLibraries libraries;
    private final Path builds;

    /// @param builds the folder for compiled programs
    ConfinedCompiler(Sandbox sandbox, SharedLibraries libraries, Path builds) {
        this.sandbox = sandbox;
        this.libraries = libraries;
        this.builds = builds;
    }

    /// @param sources by name, for `src/`
    /// @param script for the shell: makes `out/program` of what is in `src/`
    /// @param mounts what it needs of the host's files beside the shell
    record Call(
            Map<String, String> sources,
            String script,
            List<Mount> mounts,
            Map<String, String> environment,
            long memoryBytes,
            int secondsMax) {}

    /// @param folder with `src/` and `out/program`, which the receiver deletes; empty if the
    ///   compiler failed
    /// @param said by the compiler, shortened
    record Outcome(Optional<Path> folder, String said, Exit exit) {}

    /// @throws IOException also if the compiler keeps failing because of the machine
    Outcome compile(Call call) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(builds, "native");
        boolean done = false;
        try {
            open(folder);
            fill(Files.createDirectory(folder.resolve("src")), call.sources());
            Attempt attempt = attempt(folder, call);
            for (int i = 1; i < ATTEMPTS_MAX && attempt.trouble().isPresent(); i++) {
                // Each attempt has a user of its own, who could not write over what the last one
                // left.
                BuildFolder.delete(folder.resolve("out"));
                attempt = attempt(folder, call);
            }
            if (attempt.trouble().isPresent()) {
                throw new IOException(attempt.trouble().orElseThrow());
            }
            Path program = folder.resolve("out/program");
            if (attempt.exit().status() == 0 && Files.exists(program) && !Files.isExecutable(program)) {
                throw new IOException(program + " may not be executed");
            }
            done = attempt.exit().status() == 0 && Files.isRegularFile(program, LinkOption.NOFOLLOW_LINKS);
            return new Outcome(done ? Optional.of(folder) : Optional.empty(), attempt.said(), attempt.exit());
        } finally {
            if (!done) {
                BuildFolder.discard(folder);
            }
        }
    }

    private record Attempt(String said, Exit exit, boolean tooSlow) {
        /// Why it failed, if the source isn't to blame.
        Optional<String> trouble() {
            if (exit.status() == 0 || exit.outOfMemory() || tooSlow) {
                return Optional.empty();
            }
            return exit.killed()
                    ? Optional.of("the compiler was killed repeatedly")
                    : MachineTrouble.failedStart(exit, said).or(() -> CompilerLines.trouble(said));
        }
    }

    private Attempt attempt(Path folder, Call call) throws IOException, InterruptedException {
        Path output = Files.createDirectory(folder.resolve("out"));
        open(output);
        output.toFile().setWritable(true, false);
        var mounts = new ArrayList<>(call.mounts());
        mounts.add(Mount.same(SHELL));
        mounts.addAll(libraries.mounts(List.of(SHELL)));
        mounts.add(Mount.same(folder.resolve("src")));
        var confinement = new Confinement(
                List.of(
                        SHELL.toString(),
                        "-c",
                        "umask 022 && cd " + ShellQuoting.quote(folder.toString()) + " && " + call.script()),
                mounts,
                Optional.of(output),
                call.environment(),
                call.memoryBytes(),
                64,
                PROGRAM_BYTES_MAX,
                PROGRAM_BYTES_MAX);
        try (SandboxedProcess process = sandbox.start(confinement);
                var deadline = new Deadline(process, call.secondsMax())) {
            process.input().close();
            String said = new String(process.errors().readNBytes(SAID_MAX), StandardCharsets.UTF_8);
            process.errors().skip(Long.MAX_VALUE);
            Exit exit = process.await();
            return new Attempt(said, exit, deadline.passed());
        }
    }

    /// Compiles a program that reads standard input, which finds its sources in the folder that it
    /// starts in.
    ///
    /// @param environment of the program
    /// @param overheadBytes that its runtime takes
    /// @param threads of its runtime
    Compilation<StandardProgram> standard(Call call, Map<String, String> environment, long overheadBytes, int threads)
            throws IOException, InterruptedException {
        Outcome outcome = compile(call);
        if (outcome.folder().isEmpty()) {
            return new Compilation.Rejected<>(CompilerLines.of(outcome));
        }
        Path folder = outcome.folder().get();
        return new Compilation.Done<>(new StandardProgram(
                List.of(PROGRAM.toString()),
                List.of(new Mount(folder.resolve("out/program"), PROGRAM), new Mount(folder.resolve("src"), HOME)),
                HOME,
                environment,
                overheadBytes,
                threads,
                folder));
    }

    /// Writes files into a folder, for the sandbox's user to read.
    static void fill(Path folder, Map<String, String> files) throws IOException {
        for (var file : files.entrySet()) {
            // getBytes bears half of a surrogate pair, which the compiler then complains of
            Path written =
                    Files.write(folder.resolve(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
            written.toFile().setReadable(true, false);
        }
        open(folder);
    }

    private static void open(Path folder) {
        folder.toFile().setReadable(true, false);
        folder.toFile().setExecutable(true, false);
    }
}
