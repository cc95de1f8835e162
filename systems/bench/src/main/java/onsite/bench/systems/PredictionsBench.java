package onsite.bench.systems;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.ScratchFolders;
import onsite.systems.run.SystemGuide;
import onsite.systems.run.Traffic;

/// Compares `onsite design simulate` with running systems, and writes the table to
/// `bench/results/systems.md`.
public final class PredictionsBench {
    private static final int SECONDS = 8;
    private static final List<Double> LOADS = List.of(0.25, 0.5, 0.7);

    /// The share of full speed at which we measure what the model needs.
    private static final double LOW_LOAD = 0.1;

    private static final int SLOW_MILLIS = 200;

    /// The share of posts among the requests of the news feed's load generator.
    private static final double POSTS = 0.1;

    private final Path root;
    private final int seconds;
    private final List<String> rows = new ArrayList<>();
    private final List<String> files = new ArrayList<>();

    private PredictionsBench(Path root, int seconds) {
        this.root = root;
        this.seconds = seconds;
    }

    /// @param words the repository's root, then optionally the seconds to measure each load, in which case it
    ///     doesn't update the document
    public static void main(String[] words) throws Exception {
        String machine = ResultsDocument.machine();
        boolean trial = words.length > 1;
        var bench = new PredictionsBench(Path.of(words[0]), trial ? Integer.parseInt(words[1]) : SECONDS);
        bench.compare("url-shortener");
        bench.compare("news-feed");
        String text = """
                | system | requests sent | | predicted | measured | error |
                |---|--:|---|--:|--:|--:|
                """ + String.join("\n", bench.rows) + "\n\n" + machine;
        System.out.println("The designs for the middle load:\n\n" + String.join("\n", bench.files));
        System.out.println(text);
        if (!trial) {
            ResultsDocument.write(bench.root.resolve("bench/results/systems.md"), "bench/predictions", text);
        }
    }

    private void compare(String slug) throws Exception {
        System.err.println("measuring: " + slug);
        var guide = SystemGuide.find(slug).orElseThrow();
        Path folder = Files.createTempDirectory("onsite-bench");
        var launch = new LaunchOptions(
                SystemUnderBenchmark.freePorts(), SystemUnderBenchmark.SERVERS, folder, false, Map.of());
        try (var system = RunningSystem.start(guide, launch);
                var traffic = system.traffic()) {
            SystemUnderBenchmark.fullSpeed(traffic); // Java is still compiling
            double fullSpeed = SystemUnderBenchmark.fullSpeed(traffic);
            int low = (int) Math.max(1, fullSpeed * LOW_LOAD);
            var kinds = slug.equals("news-feed") ? newsFeed(system, low) : urlShortener(system, traffic, low);
            var model = new SimulationModel(kinds, Runtime.getRuntime().availableProcessors()).calibrated(fullSpeed);
            for (double load : LOADS) {
                int perSecond = (int) Math.max(1, fullSpeed * load);
                String file = model.file(perSecond);
                JsonNode predicted = simulate(file, folder);
                SteadyLoadResult measured = SteadyLoadResult.measure(traffic, perSecond, seconds);
                addRows(guide.name(), perSecond, predicted, measured);
                if (load == LOADS.get(1)) {
                    files.add("# " + guide.name() + "\n" + file);
                }
            }
        } finally {
            ScratchFolders.delete(folder);
        }
    }

    /// Most clicks find their link in a server's cache. Everything else needs the database.
    private List<SimulationModel.Kind> urlShortener(RunningSystem system, Traffic traffic, int low) throws Exception {
        system.tell("slow " + SLOW_MILLIS);
        var slowed = SteadyLoadResult.measure(traffic, low, seconds).latencies();
        system.tell("slow 0");
        // Only requests that use the database are slow now.
        double hits = (double) slowed.getCountBetweenValues(0, SLOW_MILLIS * 1_000_000L) / slowed.getTotalCount();

        var links = DurabilityProbe.of("url-shortener", system.clientPorts());
        Queue<String> unseen = new ConcurrentLinkedQueue<>();
        // New links, and the first click on each.
        Traffic database = _ -> {
            String link = unseen.poll();
            if (link == null) {
                unseen.add(links.write());
            } else {
                links.has(link);
            }
        };
        return List.of(
                SimulationModel.Kind.measure("cached", hits, _ -> traffic.request(true), low, seconds),
                SimulationModel.Kind.measure("database", 1 - hits, database, low, seconds));
    }

    private List<SimulationModel.Kind> newsFeed(RunningSystem system, int low) throws Exception {
        var posts = DurabilityProbe.of("news-feed", system.clientPorts());
        String post = posts.write();
        return List.of(
                SimulationModel.Kind.measure("timeline", 1 - POSTS, _ -> posts.has(post), low, seconds),
                SimulationModel.Kind.measure("post", POSTS, _ -> posts.write(), low, seconds));
    }

    private JsonNode simulate(String file, Path folder) throws IOException, InterruptedException {
        Path design = Files.writeString(folder.resolve("design.yaml"), file);
        var simulator = new ProcessBuilder(
                        root.resolve("onsite").toString(), "design", "simulate", "--json", design.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        byte[] output = simulator.getInputStream().readAllBytes();
        if (simulator.waitFor() > 1) {
            throw new IOException("The simulator refused this file:\n" + file);
        }
        return JsonHttpClient.JSON.readTree(output);
    }

    private void addRows(String system, int perSecond, JsonNode predicted, SteadyLoadResult measured) {
        String begin = String.format(Locale.ROOT, "| %s | %,d/s | ", system, perSecond);
        JsonNode latency = predicted.get("latencySeconds");
        rows.add(begin + row("throughput", "/s", predicted.get("throughput").asDouble(), measured.throughput()));
        for (int percentile : List.of(50, 99)) {
            rows.add(begin
                    + row(
                            "p" + percentile,
                            " ms",
                            1000 * latency.get("p" + percentile).asDouble(),
                            measured.millis(percentile)));
        }
    }

    private static String row(String what, String unit, double predicted, double measured) {
        return String.format(
                Locale.ROOT,
                "%s | %s%s | %s%s | %+d%% |",
                what,
                ResultsDocument.rounded(predicted),
                unit,
                ResultsDocument.rounded(measured),
                unit,
                Math.round(100 * (predicted / measured - 1)));
    }
}
