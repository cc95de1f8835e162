package onsite.bench.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.ScratchFolders;
import onsite.systems.run.SystemGuide;
import onsite.systems.run.Traffic;

/// One system during an outage, with two clients: a typical one, and one that records every acknowledged write.
final class OutageExperiment implements AutoCloseable {
    /// One request, with times from [System#nanoTime].
    ///
    /// @param answered false if its time includes the client's automatic resends
    record Call(long sent, long ended, boolean succeeded, boolean answered) {}

    @FunctionalInterface
    private interface Request {
        void send() throws Exception;
    }

    static final int SERVERS = 2;
    private static final Duration PAUSE = Duration.ofMillis(100);

    /// Each upload is three runs of ffmpeg.
    private static final Duration UPLOAD_PAUSE = Duration.ofSeconds(3);

    private final SystemGuide guide;
    private final Path folder = Files.createTempDirectory("onsite-bench");
    private final RunningSystem system;
    private final Traffic traffic;
    private final Optional<DurabilityProbe> writes;
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final List<String> receipts = new ArrayList<>();
    private final ScheduledExecutorService clients = Executors.newScheduledThreadPool(2);

    /// @param engines the options that name their ports
    OutageExperiment(String slug, Map<String, String> engines) throws Exception {
        guide = SystemGuide.find(slug).orElseThrow();
        var launch = new LaunchOptions(SystemUnderBenchmark.freePorts(), SERVERS, folder, true, engines);
        system = RunningSystem.start(guide, launch);
        traffic = system.traffic();
        List<Integer> ports = system.clientPorts();
        writes = switch (slug) {
            case "rate-limiter" -> Optional.empty(); // it stores nothing for its clients
            case "video-streaming" -> Optional.of(new VideoDurabilityProbe(ports.getFirst()));
            default -> Optional.of(DurabilityProbe.of(slug, ports));
        };
    }

    void begin() {
        // A chat's typical client is a phone. It keeps a message and resends it until it arrives.
        repeat(PAUSE, !guide.slug().equals("chat"), () -> traffic.request(false));
        writes.ifPresent(writer -> repeat(
                writer instanceof VideoDurabilityProbe ? UPLOAD_PAUSE : PAUSE,
                true,
                () -> receipts.add(writer.write())));
    }

    private void repeat(Duration pause, boolean answered, Request request) {
        Runnable once = () -> {
            long sent = System.nanoTime();
            try {
                request.send();
                calls.add(new Call(sent, System.nanoTime(), true, answered));
            } catch (Exception e) {
                calls.add(new Call(sent, System.nanoTime(), false, answered));
            }
        };
        var _ = clients.scheduleWithFixedDelay(once, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Waits for the last responses.
    void end() {
        clients.close();
    }

    /// @param stopped when we began to stop the engine
    /// @param back when it accepted connections again
    String cells(long stopped, long back) throws Exception {
        var since = calls.stream().filter(call -> call.ended > stopped).toList();
        long slowest = since.stream()
                .filter(Call::answered)
                .mapToLong(call -> call.ended - call.sent)
                .max()
                .orElseThrow();
        return "%s | %,d of %,d | %s ms | %s | %s"
                .formatted(
                        guide.name(),
                        since.stream().filter(call -> !call.succeeded).count(),
                        since.size(),
                        ResultsDocument.rounded(slowest / 1e6),
                        normalAgain(since, back),
                        writes.isEmpty()
                                ? "–"
                                : "%,d of %,d".formatted(writes.get().lost(receipts), receipts.size()));
    }

    /// How long after the engine's return the last request failed.
    static String normalAgain(List<Call> calls, long back) {
        var lastFailure = calls.stream()
                .filter(call -> !call.succeeded)
                .mapToLong(Call::ended)
                .max();
        if (lastFailure.isEmpty()) {
            return "never failed";
        }
        long last = lastFailure.getAsLong();
        long end = calls.stream().mapToLong(Call::ended).max().orElseThrow();
        if (end - last < UPLOAD_PAUSE.plusSeconds(1).toNanos()) {
            return "**not again**"; // too little came afterward to be sure
        }
        return last <= back ? "at once" : "after " + ResultsDocument.rounded((last - back) / 1e9) + " s";
    }

    @Override
    public void close() throws IOException {
        clients.shutdownNow();
        writes.ifPresent(DurabilityProbe::close);
        traffic.close();
        system.close();
        ScratchFolders.delete(folder);
    }
}
