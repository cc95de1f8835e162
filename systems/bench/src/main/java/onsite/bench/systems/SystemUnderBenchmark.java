package onsite.bench.systems;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.LoadGenerator;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import onsite.systems.run.Traffic;
import org.HdrHistogram.Histogram;

/// One system on three servers.
final class SystemUnderBenchmark implements AutoCloseable {
    /// Cells of two tables.
    record Measured(String speed, String crash) {}

    static final int SERVERS = 3;
    private static final int CALLERS = 32;
    private static final int WARM_UP_REQUESTS = 10_000;
    private static final Duration WARM_UP_MAX = Duration.ofSeconds(20);
    private static final Duration FULL_SPEED = Duration.ofSeconds(2);
    private static final int BEFORE_SECONDS = 2;
    private static final int AFTER_SECONDS = 3;
    private static final int WRITE_MILLIS = 20;

    private final SystemGuide guide;
    private final RunningSystem system;
    private final Duration ready;
    private final Traffic traffic;
    private final LoadGenerator load;
    private final BlockingQueue<LoadGenerator.Second> seconds = new LinkedBlockingQueue<>();

    private SystemUnderBenchmark(SystemGuide guide, RunningSystem system, Duration ready) {
        this.ready = ready;
        this.guide = guide;
        this.system = system;
        traffic = system.traffic();
        load = new LoadGenerator(traffic, seconds::add);
    }

    /// @param engines the options that name their ports; empty for embedded storage
    static SystemUnderBenchmark start(SystemGuide guide, Map<String, String> engines, Path folder) throws Exception {
        var options = new HashMap<>(engines);
        options.putAll(options(guide, folder));
        var launch = new LaunchOptions(freePorts(), SERVERS, folder, !engines.isEmpty(), options);
        long began = System.nanoTime();
        var system = RunningSystem.start(guide, launch);
        try {
            return new SystemUnderBenchmark(guide, system, Duration.ofNanos(System.nanoTime() - began));
        } catch (RuntimeException e) {
            system.close();
            throw e;
        }
    }

    /// The rate limiter rejects nobody but the client whose requests [DurabilityProbe] counts.
    private static Map<String, String> options(SystemGuide guide, Path folder) throws Exception {
        if (!guide.slug().equals("rate-limiter")) {
            return Map.of();
        }
        Path rules = folder.resolve("rules");
        Files.writeString(rules, "* counted " + DurabilityProbe.LIMIT + "/24h sliding-window\n");
        return Map.of("rules", rules.toString(), "limit", "100000/1s", "algorithm", "token-bucket");
    }

    /// Finds consecutive free ports, below the ephemeral range.
    static int freePorts() {
        return IntStream.iterate(18_000, port -> port + SERVERS)
                .filter(first -> IntStream.range(first, first + SERVERS).allMatch(RunningSystem::isFree))
                .findFirst()
                .orElseThrow();
    }

    /// Measures the maximum throughput, then sends half that load and kills a server. Meanwhile, a client records
    /// every acknowledged write.
    Measured measure() throws Exception {
        warmUp(traffic);
        Duration cpuBefore = SteadyLoadResult.cpuTime();
        long succeeded = send(traffic, Long.MAX_VALUE, FULL_SPEED);
        double cpuMillis = SteadyLoadResult.cpuTime().minus(cpuBefore).toNanos() / 1e6 / Math.max(1, succeeded);
        double perSecond = (double) succeeded / FULL_SPEED.toSeconds();
        var receipts = new ArrayList<String>();
        try (var writes = DurabilityProbe.of(guide.slug(), system.clientPorts())) {
            List<LoadGenerator.Second> before;
            Histogram latencies;
            List<LoadGenerator.Second> after;
            try (var writer = Executors.newSingleThreadScheduledExecutor()) {
                Runnable write = () -> {
                    try {
                        receipts.add(writes.write());
                    } catch (Exception e) {
                        // The write wasn't acknowledged, so it may be lost.
                    }
                };
                var _ = writer.scheduleWithFixedDelay(write, 0, WRITE_MILLIS, TimeUnit.MILLISECONDS);
                load.rate((int) Math.max(1, perSecond / 2));
                next(1); // the change of pace
                load.takeLatencies();
                before = next(BEFORE_SECONDS);
                latencies = load.takeLatencies();
                system.kill(1);
                after = next(AFTER_SECONDS);
                load.rate(0);
            }
            system.restart(1);
            if (receipts.isEmpty()) {
                throw new IllegalStateException(guide.slug() + " accepted no writes");
            }
            long failedBefore =
                    before.stream().mapToLong(LoadGenerator.Second::failed).sum();
            long failed = after.stream().mapToLong(LoadGenerator.Second::failed).sum();
            long all = failed
                    + after.stream().mapToLong(LoadGenerator.Second::succeeded).sum();
            return new Measured(
                    "%s s | %s | %s ms | %s ms | %s ms%s"
                            .formatted(
                                    ResultsDocument.rounded(ready.toMillis() / 1e3),
                                    ResultsDocument.rounded(perSecond),
                                    ResultsDocument.rounded(cpuMillis),
                                    ResultsDocument.rounded(latencies.getValueAtPercentile(50) / 1e6),
                                    ResultsDocument.rounded(latencies.getValueAtPercentile(99) / 1e6),
                                    failedBefore == 0 ? "" : ", " + failedBefore + " failed"),
                    "%,d of %,d | %,d of %,d | %s"
                            .formatted(failed, all, writes.lost(receipts), receipts.size(), recovery(before, after)));
        }
    }

    /// Warms up the system, then measures its closed-loop throughput.
    ///
    /// @return successful requests a second
    static double fullSpeed(Traffic traffic) {
        warmUp(traffic);
        return (double) send(traffic, Long.MAX_VALUE, FULL_SPEED) / FULL_SPEED.toSeconds();
    }

    private static void warmUp(Traffic traffic) {
        long succeeded = send(traffic, WARM_UP_REQUESTS, WARM_UP_MAX);
        if (succeeded < WARM_UP_REQUESTS) {
            System.err.printf("only %,d requests of the warm-up got through in time%n", succeeded);
        }
    }

    /// Sends requests until this many have succeeded, or the time is up.
    ///
    /// @return how many succeeded in time
    private static long send(Traffic traffic, long requests, Duration time) {
        var succeeded = new AtomicLong();
        long end = System.nanoTime() + time.toNanos();
        try (var callers = Executors.newFixedThreadPool(CALLERS)) {
            for (int i = 0; i < CALLERS; i++) {
                callers.execute(() -> {
                    while (System.nanoTime() < end && succeeded.get() < requests) {
                        try {
                            traffic.request(false);
                            if (System.nanoTime() < end) {
                                succeeded.incrementAndGet();
                            }
                        } catch (Exception e) {
                            // It doesn't count.
                        }
                    }
                });
            }
        }
        return succeeded.get();
    }

    /// Describes how long latency, throughput and errors took to return to about their earlier levels.
    static String recovery(List<LoadGenerator.Second> before, List<LoadGenerator.Second> after) {
        double slowest = before.stream()
                .mapToDouble(LoadGenerator.Second::p99Millis)
                .max()
                .orElseThrow();
        long fewest =
                before.stream().mapToLong(LoadGenerator.Second::succeeded).min().orElseThrow();
        long failed =
                before.stream().mapToLong(LoadGenerator.Second::failed).max().orElseThrow();
        int normal = after.size();
        while (normal > 0) {
            LoadGenerator.Second second = after.get(normal - 1);
            if (second.p99Millis() > 2 * slowest || second.succeeded() < fewest / 2 || second.failed() > failed) {
                break;
            }
            normal--;
        }
        if (normal == after.size()) {
            return "not within " + normal + " s";
        }
        return normal == 0 ? "at once" : "after " + normal + " s";
    }

    private List<LoadGenerator.Second> next(int count) throws InterruptedException {
        var next = new ArrayList<LoadGenerator.Second>();
        while (next.size() < count) {
            next.add(seconds.take());
        }
        return next;
    }

    String video() throws Exception {
        return VideoPipelineMeasurement.measure(system.clientPorts().getFirst(), system.serverPorts());
    }

    @Override
    public void close() {
        load.close();
        system.close();
    }
}
