package onsite.runner.sandbox;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A running `repl.py`, which evaluates one Python expression at a time.
final class PythonRepl {
    static final Path PYTHON = Path.of("/usr/bin/python3");
    static final int TASKS_MAX = 8;
    static final long MEMORY_BYTES = 64 << 20;
    static final long SCRATCH_BYTES = 64 << 10;

    private final SandboxedProcess process;
    private final BufferedReader replies;

    /// @param readable the folders that it gets as mounts, besides the installed software
    PythonRepl(Sandbox sandbox, Optional<PrivateNetwork> network, Path... readable) throws IOException {
        List<SandboxSpec.Mount> mounts = Stream.concat(
                        Stream.of("/usr", "/lib", "/lib64").map(Path::of).filter(Files::exists), Stream.of(readable))
                .map(SandboxSpec.Mount::same)
                .toList();
        String script;
        try (InputStream in = Objects.requireNonNull(PythonRepl.class.getResourceAsStream("/sandbox/repl.py"))) {
            script = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        List<String> command = List.of(PYTHON.toString(), "-I", "-S", "-B", "-c", script);
        process = sandbox.start(
                new SandboxSpec(
                        command, mounts, Optional.empty(), Map.of(), MEMORY_BYTES, TASKS_MAX, 1 << 20, SCRATCH_BYTES),
                network);
        replies = new BufferedReader(new InputStreamReader(process.output(), StandardCharsets.UTF_8));
    }

    /// @return the value, `ok` for `None`, an error's name such as `EPERM`, or `ended` and what Python complained of
    String eval(String expression) throws IOException {
        process.input().write((expression + "\n").getBytes(StandardCharsets.UTF_8));
        process.input().flush();
        String reply = replies.readLine();
        return reply != null ? reply : "ended" + new String(process.errors().readAllBytes(), StandardCharsets.UTF_8);
    }

    /// Gives a variable the value of a number or of a string without quotes.
    void set(String variable, Object value) throws IOException {
        eval("(" + variable + " := " + (value instanceof Number ? value : "'" + value + "'") + ")");
    }

    Path scratch() throws IOException {
        return Path.of(eval("os.environ['TMPDIR']"));
    }

    SandboxedProcess process() {
        return process;
    }
}
