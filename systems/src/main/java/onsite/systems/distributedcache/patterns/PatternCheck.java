package onsite.systems.distributedcache.patterns;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import onsite.systems.distributedcache.patterns.PatternResult.Outcome;

/// Checks a candidate's program against a running cache.
public final class PatternCheck {
    private static final int SECONDS_MAX = 60;
    private static final int ATTEMPTS = 3;

    private PatternCheck() {}

    /// Runs the check in a separate process, because Lua is native code: whatever goes wrong in there, we can kill
    /// it.
    ///
    /// @param port of any node
    public static PatternResult run(CachePattern pattern, String program, int port)
            throws IOException, InterruptedException {
        Path result = Files.createTempFile("onsite-pattern", ".json");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PatternCheck.class.getName(),
                        pattern.slug(),
                        String.valueOf(port),
                        result.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            try (var input = process.getOutputStream()) {
                input.write(program.getBytes(StandardCharsets.UTF_8));
            }
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                return PatternResult.notChecked(
                        "The check didn't finish in a minute. Turn off any load on the cache and try again.");
            }
            return process.exitValue() == 0
                    ? new ObjectMapper().readValue(result.toFile(), PatternResult.class)
                    : PatternResult.notChecked("The check crashed. Onsite's log has the details.");
        } finally {
            process.destroyForcibly().waitFor();
            Files.delete(result);
        }
    }

    /// @param arguments the exercise, a node's port, and the file for the result. The program is
    ///   the standard input
    public static void main(String[] arguments) throws IOException {
        // Halt eventually, in case Onsite exits first and can't kill us.
        CompletableFuture.delayedExecutor(2L * SECONDS_MAX, TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(1));
        String program = new String(System.in.readAllBytes(), StandardCharsets.ISO_8859_1);
        PatternResult result = here(arguments[0], program, Integer.parseInt(arguments[1]));
        new ObjectMapper().writeValue(Path.of(arguments[2]).toFile(), result);
    }

    static PatternResult here(String slug, String program, int port) {
        var passed = new ArrayList<String>();
        try (var stage = new ScenarioRunner(port, program)) {
            for (Scenario scenario : Scenario.of(slug)) {
                Optional<PatternResult> failure = play(scenario, stage, passed);
                if (failure.isPresent()) {
                    return failure.get();
                }
                passed.add(scenario.claim());
            }
            return new PatternResult(Outcome.RIGHT, passed, "", "", List.of());
        } catch (UncheckedIOException e) {
            return PatternResult.notChecked("The cache stopped responding. Start it and try again.");
        }
    }

    private static Optional<PatternResult> play(Scenario scenario, ScenarioRunner stage, List<String> passed) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                stage.reset();
                scenario.play().accept(stage);
                return Optional.empty();
            } catch (ScenarioRunner.Mistake e) {
                if (!e.dependsOnTime() || stage.wasQuick()) {
                    String problem = String.valueOf(e.getMessage());
                    return Optional.of(
                            new PatternResult(Outcome.WRONG, passed, scenario.claim(), problem, stage.story()));
                }
            }
        }
        return Optional.of(
                PatternResult.notChecked("The cache responded so slowly that keys may have expired too early. Turn off"
                        + " any load on it and try again."));
    }
}
