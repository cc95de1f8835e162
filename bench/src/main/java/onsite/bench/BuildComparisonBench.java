package onsite.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Measures this build against another checkout and against the floor, for every [PerformanceTarget].
final class BuildComparisonBench {
    /// A server releases memory within a minute of its last work.
    private static final Duration REST = Duration.ofSeconds(90);

    private final Path root;
    private final BenchOptions options;
    private final Workload workload;
    private final BenchResults results;
    private final LanguageTable languageTable = new LanguageTable();
    private final MachineIdleWaiter idle = new MachineIdleWaiter();
    private final List<InstalledBuild> builds = new ArrayList<>();

    BuildComparisonBench(Path root, BenchOptions options) {
        this.root = root;
        this.options = options;
        this.workload = new Workload(root.resolve("content/problems"), options.problems());
        this.results = new BenchResults(options.bars());
    }

    /// @param scratch an empty folder
    void run(Path scratch) throws IOException, InterruptedException {
        Path kept = root.resolve("bench/target/builds");
        builds.add(new InstalledBuild(root, true, kept, scratch));
        if (options.other().isPresent()) {
            builds.add(new InstalledBuild(options.other().get(), false, kept, scratch));
        }
        try {
            if (options.bars().stream().allMatch(PerformanceTarget::isThroughput)) {
                for (InstalledBuild build : builds) {
                    System.err.println("training " + build.name());
                    build.trainInPlace();
                }
            } else {
                install();
            }
            measure();
        } finally {
            builds.forEach(InstalledBuild::close);
        }
    }

    private void install() throws IOException, InterruptedException {
        for (InstalledBuild build : builds) {
            build.pack();
        }
        ResultRow row = results.row(PerformanceTarget.ARCHIVE, "");
        for (InstalledBuild build : builds) {
            if (results.wantsAny(PerformanceTarget.ARCHIVE) || !build.isTrained()) {
                System.err.println("installing " + build.name());
                results.attempt(build, () -> row.add(build, build.install(idle)), row);
            }
        }
    }

    private void measure() throws InterruptedException {
        var verdicts = new VerdictLatencyBench(builds, workload, options.languages(), results, idle);
        if (options.bars().stream()
                .anyMatch(goal ->
                        !goal.isThroughput() && goal != PerformanceTarget.ARCHIVE && goal != PerformanceTarget.BUSY)) {
            verdicts.measure();
        }
        if (options.bars().stream().anyMatch(PerformanceTarget::isThroughput)) {
            throughput();
        }
        // The next three use extra servers, while the ones that judged sit idle.
        Deadline rested = Deadline.in(REST);
        if (results.wantsAny(PerformanceTarget.FIRST)) {
            System.err.println("today's plan");
            ResultRow row = results.row(PerformanceTarget.FIRST, "planned");
            for (InstalledBuild build : builds) {
                results.attempt(build, () -> verdicts.planned(build, row), row);
            }
        }
        if (results.wantsAny(PerformanceTarget.UNOPENED)) {
            System.err.println("unopened problems");
            ResultRow row = results.row(PerformanceTarget.UNOPENED, "");
            for (InstalledBuild build : builds) {
                results.attempt(build, () -> verdicts.unopened(build, row), row);
            }
        }
        if (results.wantsAny(PerformanceTarget.BUSY)) {
            List<Path> checkouts = List.of(root, options.other().orElse(root));
            new ResponsivenessBench(checkouts, results, idle).measure(builds);
        }
        if (results.wantsAny(PerformanceTarget.MEMORY)) {
            System.err.println("memory at rest");
            Thread.sleep(rested.left());
            ResultRow row = results.row(PerformanceTarget.MEMORY, "");
            for (InstalledBuild build : builds) {
                results.attempt(build, () -> row.add(build, megabytes(build)), row);
            }
        }
    }

    private static double megabytes(InstalledBuild build) throws IOException {
        return build.server().footprint().residentBytes() / (1024.0 * 1024);
    }

    private void throughput() throws InterruptedException {
        var plain = new Workload(root.resolve("content/problems"), options.plainProblems());
        try (var bench = new ThroughputBench(builds, plain, options.languages(), results, languageTable, idle)) {
            if (options.peer().isPresent()) {
                bench.startPeer(options.peer().get(), root.resolve("content"));
            }
            bench.measure();
        }
    }

    boolean hasFailures() {
        return results.hasFailures();
    }

    boolean hasOwnFailures() {
        return results.hasOwnFailures();
    }

    /// Empty if the run has none of its rows.
    String latencyReport() throws IOException {
        return report("", goal -> !goal.isThroughput());
    }

    /// Empty if the run has none of its rows.
    String throughputReport() throws IOException {
        return report(languageTable.text(options.languages(), results) + "\n\n", PerformanceTarget::isThroughput);
    }

    private String report(String summary, Predicate<PerformanceTarget> shown) throws IOException {
        if (options.bars().stream().noneMatch(shown)) {
            return "";
        }
        String other = builds.size() > 1 ? builds.getLast().name() : "other";
        return MachineInfo.description()
                + " Account: "
                + ("root".equals(System.getProperty("user.name")) ? "root." : "ordinary.")
                + idle.warning().map(warning -> " " + warning).orElse("")
                + "\n\n"
                + summary + results.text(other, shown);
    }
}
