package onsite.runner.go;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.runner.language.Compilation;
import onsite.runner.language.Jars;
import onsite.runner.language.StdioProgram;
import onsite.runner.run.LaunchSpec;
import onsite.runner.run.RunLimits;
import onsite.runner.run.StdioRunner;
import org.jspecify.annotations.Nullable;

/// Adds the step recorder to Go submissions. The program that instruments them needs Go's own parser, so it's compiled
/// on first use, and runs in the sandbox. Thread-safe.
final class GoRecorder implements AutoCloseable {
    private static final String FOLDER = "/onsite/runner/recording/";
    private static final RunLimits LIMITS =
            new RunLimits(Duration.ofSeconds(5), Duration.ofSeconds(30), 256L << 20, 4 << 20, 64);
    private static final String WIRING = """
            package main

            import onsiteHarness "onsite/harness"

            func init() { onsiteSend = onsiteHarness.Step }
            """;

    private final StdioGo go;
    private @Nullable StdioProgram instrumenter;

    GoRecorder(StdioGo go) {
        this.go = go;
    }

    /// @param files of `package main`. One that doesn't parse stays as it is, for the compiler to explain
    void instrument(SortedMap<String, String> files) throws IOException, InterruptedException {
        var runner = new StdioRunner(go.compiler().sandbox(), go.compiler().libraries());
        for (var file : files.entrySet()) {
            byte[] source = file.getValue().getBytes(StandardCharsets.UTF_8);
            String instrumented = runner.run(new LaunchSpec(instrumenter(), LIMITS), in -> in.write(source))
                    .output()
                    .text();
            file.setValue(instrumented.isEmpty() ? file.getValue() : instrumented);
        }
        files.put("onsite_recorder.go", Jars.resource(FOLDER + "recorder/recorder.go"));
        files.put("onsite_wiring.go", WIRING);
    }

    private synchronized StdioProgram instrumenter() throws IOException, InterruptedException {
        if (instrumenter == null) {
            var source = new TreeMap<>(Map.of("main.go", Jars.resource(FOLDER + "instrumenter/main.go")));
            instrumenter = switch (go.build(source, Optional.empty(), LIMITS.memoryBytes())) {
                case Compilation.Done(StdioProgram program) -> program;
                case Compilation.Rejected(var messages) ->
                    throw new IOException(messages.getFirst().message());
            };
        }
        return instrumenter;
    }

    @Override
    public synchronized void close() {
        Optional.ofNullable(instrumenter).ifPresent(StdioProgram::close);
    }
}
