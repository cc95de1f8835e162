package onsite.bench.blocks;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import onsite.bench.systems.ResultsDocument;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/// Runs all benchmarks of this package, and writes the table to `bench/results/systems.md`.
public final class BlocksBench {
    private static final int FORKS = 2;
    private static final int WARM_UPS = 2;
    private static final int MEASUREMENTS = 4;

    private BlocksBench() {}

    /// @param words the repository's root, then an optional filter such as `Trie`, which runs only matching
    ///     benchmarks and doesn't update the document
    public static void main(String[] words) throws Exception {
        String machine = ResultsDocument.machine();
        String chosen = words.length > 1 ? words[1] : "";
        String text = table(run(chosen)) + "\n\n" + machine;
        System.out.println("\n" + text);
        if (chosen.isEmpty()) {
            ResultsDocument.write(Path.of(words[0], "bench/results/systems.md"), "bench/blocks", text);
        }
    }

    private static Collection<RunResult> run(String chosen) throws RunnerException {
        var options = new OptionsBuilder()
                .include(BlocksBench.class.getPackageName() + ".*" + chosen)
                .mode(Mode.AverageTime)
                .timeUnit(TimeUnit.NANOSECONDS)
                .forks(FORKS)
                .warmupIterations(WARM_UPS)
                .warmupTime(TimeValue.milliseconds(700))
                .measurementIterations(MEASUREMENTS)
                .measurementTime(TimeValue.milliseconds(500))
                .shouldFailOnError(true)
                .build();
        return new Runner(options).run();
    }

    private static String table(Collection<RunResult> results) {
        return """
        | block | what | time |
        |---|---|--:|
        """ + results.stream().map(BlocksBench::row).collect(Collectors.joining("\n"));
    }

    private static String row(RunResult result) {
        String[] names = result.getParams().getBenchmark().split("\\.");
        var time = result.getPrimaryResult();
        return "| %s | %s | %s ns ± %.0f%% |"
                .formatted(
                        words(names[names.length - 2].replace("Benchmark", "")),
                        words(names[names.length - 1]),
                        ResultsDocument.rounded(time.getScore()),
                        100 * time.getScoreError() / time.getScore());
    }

    /// Turns `findAKey` into `find a key`.
    private static String words(String name) {
        return name.replaceAll("(?<=.)(?=\\p{Lu})", " ").toLowerCase(Locale.ROOT);
    }
}
