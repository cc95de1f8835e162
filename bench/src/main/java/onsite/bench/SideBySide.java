package onsite.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Language;

/// Measures this build against another checkout and against the floor, for every [Bar].
final class SideBySide {
    /// A server releases memory within a minute of its last work.
    private static final Duration REST = Duration.ofSeconds(90);

    private static final int RATE_VERDICTS_MIN = 16;

    private final Path root;
    private final Options options;
    private final Workload workload;
    private final Results results;
    private final Idle idle = new Idle();
    private final List<Build> builds = new ArrayList<>();

    SideBySide(Path root, Options options) {
        this.root = root;
        this.options = options;
        this.workload = new Workload(root.resolve("content/problems"), options.problems());
        this.results = new Results(options.bars());
    }

    /// @param scratch an empty folder
    void run(Path scratch) throws IOException, InterruptedException {
        Path kept = root.resolve("bench/target/builds");
        builds.add(new Build(root, true, kept, scratch));
        if (options.other().isPresent()) {
            builds.add(new Build(options.other().get(), false, kept, scratch));
        }
        for (Build build : builds) {
            build.pack();
        }
        try {
            install();
            measure();
        } finally {
            builds.forEach(Build::close);
        }
    }

    private void install() throws IOException, InterruptedException {
        Row row = results.row(Bar.ARCHIVE, "");
        for (Build build : builds) {
            if (results.wantsAny(Bar.ARCHIVE) || !build.isTrained()) {
                System.err.println("installing " + build.name());
                results.attempt(build, () -> row.add(build, build.install(idle)), row);
            }
        }
    }

    private void measure() throws InterruptedException {
        var verdicts = new Verdicts(builds, workload, options.languages(), results, idle);
        if (options.bars().stream().anyMatch(bar -> bar != Bar.ARCHIVE && bar != Bar.BUSY)) {
            verdicts.measure();
        }
        if (results.wantsAny(Bar.RATE)) {
            rate(builds);
            rate(builds.reversed());
        }
        // The next two use extra servers, while the ones that judged sit idle.
        Deadline rested = Deadline.in(REST);
        if (results.wantsAny(Bar.FIRST)) {
            System.err.println("today's plan");
            Row row = results.row(Bar.FIRST, "planned");
            for (Build build : builds) {
                results.attempt(build, () -> verdicts.planned(build, row), row);
            }
        }
        if (results.wantsAny(Bar.BUSY)) {
            List<Path> checkouts = List.of(root, options.other().orElse(root));
            new Responsiveness(checkouts, results, idle).measure(builds);
        }
        if (results.wantsAny(Bar.MEMORY)) {
            System.err.println("memory at rest");
            Thread.sleep(rested.left());
            Row row = results.row(Bar.MEMORY, "");
            for (Build build : builds) {
                results.attempt(build, () -> row.add(build, megabytes(build)), row);
            }
        }
    }

    private static double megabytes(Build build) throws IOException {
        return build.server().footprint().residentBytes() / (1024.0 * 1024);
    }

    private void rate(List<Build> order) throws InterruptedException {
        System.err.println("verdicts a second");
        Language language = options.languages().getFirst();
        Row row = results.row(Bar.RATE, language.label());
        int count = Math.max(RATE_VERDICTS_MIN, 2 * workload.problems().size());
        for (Build build : order) {
            Results.Step step = () -> {
                Onsite onsite = build.server();
                Workload.Client client = slug -> workload.submit(onsite, slug, language);
                idle.await();
                row.add(build, workload.rate(count, client));
            };
            results.attempt(build, step, row);
        }
    }

    boolean hasFailures() {
        return results.hasFailures();
    }

    String report() throws IOException {
        String other = builds.size() > 1 ? builds.getLast().name() : "other";
        return Machine.description()
                + " Account: "
                + ("root".equals(System.getProperty("user.name")) ? "root." : "ordinary.")
                + idle.warning().map(warning -> " " + warning).orElse("")
                + "\n\n"
                + results.text(other);
    }
}
