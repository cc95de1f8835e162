package onsite.bench;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import onsite.bench.LoadTestStats.Span;
import onsite.exercise.Language;

/// A load test against a [Cluster], in which a worker, a server and the database are killed in turn.
///
/// The load is open-loop: users act at random times, and submit again without waiting for the last verdict. So a slow
/// system gets the same load as a fast one.
final class ClusterLoadBench {
    private static final double DRAFT_SECONDS = 10;
    private static final double PAGE_SECONDS = 30;
    private static final double RIGHT_SHARE = 0.6;
    private static final List<String> PAGES = List.of("/today", "/problems", "/progress", "/submissions");

    /// How long a killed node stays down, and how long after its restart latency is still attributed to it.
    private static final Duration DOWN = Duration.ofSeconds(10);

    private final LoadTestOptions options;
    private final Cluster cluster;
    private final List<RightAndWrongSolution> solutions;
    private final LoadTestStats stats = new LoadTestStats();
    private final List<Span> troubles = new CopyOnWriteArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private interface Action {
        void run() throws IOException, InterruptedException, SQLException;
    }

    private ClusterLoadBench(LoadTestOptions options, Cluster cluster, List<RightAndWrongSolution> solutions) {
        this.options = options;
        this.cluster = cluster;
        this.solutions = solutions;
    }

    /// @return the exit code: 1 if something was lost or wrong, and then the logs are kept
    static int run(Path root, List<String> words) throws IOException, InterruptedException {
        LoadTestOptions options;
        try {
            options = LoadTestOptions.of(root, words);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return 2;
        }
        if (!System.getProperty("user.name").equals("root")) {
            System.err.println("Run this as root, because it creates network namespaces.");
            return 2;
        }
        var solutions = RightAndWrongSolution.draw(root.resolve("content/problems"), options.problems());
        Path folder = Files.createTempDirectory("onsite-crowd");
        System.err.println("starting; the logs are in " + folder);
        boolean whole;
        try (var cluster = new Cluster(options, folder)) {
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
            cluster.start();
            if (options.teaching()) {
                new AssignmentPageBench(cluster, root.resolve("content/problems")).run(options.people());
            }
            whole = options.teaching() || new ClusterLoadBench(options, cluster, solutions).measure();
        }
        if (whole) {
            Folders.delete(folder);
        }
        return whole ? 0 : 1;
    }

    private boolean measure() throws IOException, InterruptedException {
        System.err.println("signing up");
        SimulatedUser administrator = join(cluster.invite("administrator", 1).getFirst(), 0);
        List<SimulatedUser> students = new ArrayList<>();
        for (String invitation : cluster.invite("member", options.people())) {
            students.add(join(invitation, students.size() + 1));
        }
        System.err.println("warming up");
        warmUp(administrator);
        System.err.println("measuring for " + options.length().toSeconds() + " s");
        var sampler = new BottleneckSampler(cluster);
        long began = System.nanoTime();
        long end = began + options.length().toNanos();
        String usage;
        try (var submitting = Executors.newVirtualThreadPerTaskExecutor();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < students.size(); i++) {
                practice(students.get(i), new Random(i * 7919L).nextLong(), end, threads, submitting);
            }
            start(threads, () -> sampler.sampleMetrics(administrator, end));
            start(threads, () -> sampler.sampleLocks(end));
            if (options.kills()) {
                start(threads, () -> killInTurn(began));
            }
            sleepUntil(end);
            usage = sampler.report(stats.verdicts.size());
        }
        System.err.println("reading everything back");
        for (SimulatedUser user : students) {
            attempt(user::checkAll);
        }
        System.out.println(report(end) + "\n" + usage + "\n" + conclusion());
        return stats.faults.isEmpty();
    }

    private SimulatedUser join(String invitation, int number) throws IOException, InterruptedException {
        var user = new SimulatedUser(http, cluster.addresses(), stats);
        user.join(invitation, number);
        return user;
    }

    /// Each worker generates a problem's tests and measures its time limits once. A group's workers
    /// have done that on earlier days.
    private void warmUp(SimulatedUser user) throws IOException, InterruptedException {
        for (RightAndWrongSolution work : solutions) {
            user.open("/problems/" + work.problem());
            user.save(work);
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < options.workers() * options.cores(); i++) {
                    boolean right = i % 2 == 0;
                    start(threads, () -> user.submit(work, right));
                }
            }
        }
        for (String page : PAGES) {
            user.open(page);
        }
        List.of(stats.verdicts, stats.pages, stats.drafts).forEach(spans -> spans.clear());
    }

    private void practice(
            SimulatedUser user, long seed, long end, ExecutorService threads, ExecutorService submitting) {
        var random = new Random(seed);
        var work = new AtomicReference<>(solutions.get(random.nextInt(solutions.size())));
        repeat(threads, random.nextLong(), DRAFT_SECONDS, end, () -> user.save(work.get()));
        repeat(threads, random.nextLong(), PAGE_SECONDS, end, () -> {
            int page = random.nextInt(2 * PAGES.size());
            user.open(
                    page < PAGES.size()
                            ? PAGES.get(page)
                            : "/problems/" + work.get().problem());
        });
        repeat(threads, random.nextLong(), 60 / options.rate(), end, () -> {
            RightAndWrongSolution now = work.get();
            boolean right = random.nextDouble() < RIGHT_SHARE;
            start(submitting, () -> user.submit(now, right));
            if (right) {
                work.set(solutions.get(random.nextInt(solutions.size())));
            }
        });
    }

    /// Repeats with exponential pauses, the Poisson process of independent users.
    private void repeat(ExecutorService threads, long seed, double seconds, long end, Action action) {
        var random = new Random(seed);
        start(threads, () -> {
            long next = System.nanoTime();
            while ((next += (long) (random.nextExponential() * seconds * 1e9)) < end) {
                sleepUntil(next);
                attempt(action);
            }
        });
    }

    private void killInTurn(long began) throws IOException, InterruptedException, SQLException {
        long quarter = options.length().toNanos() / 4;
        sleepUntil(began + quarter);
        kill("a worker", busyWorker());
        sleepUntil(began + 2 * quarter);
        var _ = busyWorker();
        kill("a server", cluster.servers.getFirst());
        sleepUntil(began + 3 * quarter);
        var _ = busyWorker();
        kill("the database", cluster.databases.getFirst());
    }

    /// Waits until a worker has a job without a verdict, because killing an idle one proves nothing.
    private ClusterNode busyWorker() throws SQLException, InterruptedException {
        try (Connection connection = cluster.connect();
                Statement statement = connection.createStatement()) {
            for (int i = 0; i < 1000; i++) {
                try (ResultSet row =
                        statement.executeQuery("select picked_by from jobs where picked and not exists (select 1"
                                + " from judgements where submission = task_instance)")) {
                    String name = row.next() ? row.getString(1) : "";
                    for (ClusterNode worker : cluster.workers) {
                        if (worker.said().equals(name)) {
                            return worker;
                        }
                    }
                }
                Thread.sleep(20);
            }
        }
        System.err.println("no worker had a job");
        return cluster.workers.getFirst();
    }

    private void kill(String name, ClusterNode victim) throws IOException, InterruptedException {
        long began = System.nanoTime();
        victim.kill();
        stats.kills.incrementAndGet();
        System.err.println("killed " + name);
        Thread.sleep(DOWN);
        victim.start();
        victim.awaitReady();
        troubles.add(new Span(name, began, System.nanoTime() + DOWN.toNanos()));
    }

    private String report(long end) throws IOException {
        var text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT,
                "%d people for %d s, each submitting %s times a minute; 2 servers; workers: %d,"
                        + " with --cores %d. %s\n\n",
                options.people(),
                options.length().toSeconds(),
                options.rate(),
                options.workers(),
                options.cores(),
                MachineInfo.description()));
        text.append("| milliseconds | count | p50 | p99 | longest |\n|---|---|---|---|---|\n");
        text.append(LoadTestStats.row("verdicts", stats.verdicts, _ -> true));
        text.append(LoadTestStats.row("verdicts, calm", stats.verdicts, this::isCalm));
        for (Language language : Language.CORE) {
            text.append(LoadTestStats.row(
                    "verdicts, calm, " + language.label(),
                    stats.verdicts,
                    span -> isCalm(span) && span.what().equals(language.id())));
        }
        for (Span trouble : troubles) {
            String name = "verdicts around killing " + trouble.what();
            text.append(LoadTestStats.row(name, stats.verdicts, trouble::overlaps));
        }
        return text.append(LoadTestStats.row("verdicts after the end", stats.verdicts, it -> it.ended() > end))
                .append(LoadTestStats.row("pages, calm", stats.pages, this::isCalm))
                .append(LoadTestStats.row("saved drafts, calm", stats.drafts, this::isCalm))
                .append(LoadTestStats.row("503 responses", stats.refusals, _ -> true))
                .toString();
    }

    private boolean isCalm(Span span) {
        return troubles.stream().noneMatch(span::overlaps);
    }

    private String conclusion() throws IOException {
        long lines = 0;
        for (ClusterNode node : Stream.concat(cluster.servers.stream(), cluster.workers.stream())
                .toList()) {
            lines += node.log().lines().count();
        }
        return "Read back %d submissions and %d drafts; lost or wrong: %d. Servers and workers logged %d lines.\n%s"
                .formatted(
                        stats.submissionsChecked.get(),
                        stats.draftsChecked.get(),
                        stats.faults.size(),
                        lines,
                        String.join("\n", stats.faults.stream().limit(20).toList()));
    }

    private void start(ExecutorService threads, Action action) {
        threads.execute(() -> attempt(action));
    }

    private void attempt(Action action) {
        try {
            action.run();
        } catch (IOException | InterruptedException | SQLException | RuntimeException e) {
            stats.faults.add(e.toString());
        }
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        Thread.sleep(Duration.ofNanos(nanos - System.nanoTime()));
    }
}
