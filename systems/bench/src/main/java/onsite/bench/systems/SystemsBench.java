package onsite.bench.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.systems.run.BackingService;
import onsite.systems.run.DisposableBackingService;
import onsite.systems.run.ScratchFolders;
import onsite.systems.run.SystemGuide;

/// Measures all systems, prints the tables, and writes them to `bench/results/systems.md`.
public final class SystemsBench {
    private static final String EMBEDDED = "embedded";
    private static final String REAL = "real";
    private static final String SEARCH = "search-engine";
    private static final String VIDEO = "video-streaming";

    private final Path root;
    private final List<String> speeds = new ArrayList<>();
    private final List<String> crashes = new ArrayList<>();
    private final List<String> videos = new ArrayList<>();

    private SystemsBench(Path root) {
        this.root = root;
    }

    /// @param words the repository's root, then what to measure: names of systems, and `embedded` or `real`.
    ///     Without any, it measures everything, and only then updates the document.
    public static void main(String[] words) throws Exception {
        var names = new ArrayList<>(Arrays.asList(words).subList(1, words.length));
        boolean embedded = names.contains(EMBEDDED) || !names.contains(REAL);
        boolean real = names.contains(REAL) || (!names.contains(EMBEDDED) && DisposableBackingService.installed());
        names.removeAll(List.of(EMBEDDED, REAL));
        for (String name : names) {
            if (SystemGuide.find(name).isEmpty()) {
                refuse("There is no system " + name + ". ./onsite system list");
            }
        }
        if (real && !DisposableBackingService.installed()) {
            refuse("Install these packages first: " + BackingService.PACKAGES);
        }
        String machine = ResultsDocument.machine();
        var systems = SystemGuide.all().stream()
                .filter(guide -> names.isEmpty() || names.contains(guide.slug()))
                .toList();
        var bench = new SystemsBench(Path.of(words[0]));
        if (embedded) {
            for (SystemGuide guide : systems) {
                bench.measure(guide, Map.of());
            }
        }
        if (real) {
            // The search engine uses no engine, so once is enough.
            bench.measureWithEngines(systems.stream()
                    .filter(guide -> !embedded || !guide.slug().equals(SEARCH))
                    .toList());
        }
        String report = bench.tables() + "\n\n" + machine;
        System.out.println(report);
        if (words.length == 1) {
            ResultsDocument.write(bench.root.resolve("bench/results/systems.md"), "bench/systems", report);
        }
    }

    private static void refuse(String sentence) {
        System.err.println(sentence);
        System.exit(2);
    }

    /// RabbitMQ takes long to start, so it only runs for the system that needs it.
    private void measureWithEngines(List<SystemGuide> systems) throws Exception {
        try (var postgres = engine(BackingService.POSTGRESQL);
                var redis = engine(BackingService.REDIS)) {
            postgres.start();
            redis.start();
            for (SystemGuide guide : systems) {
                var ports = new HashMap<>(postgres.option());
                ports.putAll(redis.option());
                if (guide.slug().equals(VIDEO)) {
                    try (var rabbit = engine(BackingService.RABBITMQ)) {
                        rabbit.start();
                        ports.putAll(rabbit.option());
                        measure(guide, ports);
                    }
                } else {
                    measure(guide, ports);
                }
            }
        }
    }

    /// An engine is a daemon, so it would outlive a Ctrl+C.
    private static DisposableBackingService engine(BackingService kind) throws IOException {
        var engine = new DisposableBackingService(kind);
        Runnable stop = () -> {
            try {
                if (Files.exists(engine.folder())) {
                    engine.close();
                }
            } catch (IOException e) {
                System.err.println(e.getMessage());
            }
        };
        Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop-engine"));
        return engine;
    }

    /// @param engines the options that name their ports; empty for embedded storage
    private void measure(SystemGuide guide, Map<String, String> engines) throws Exception {
        String storage = engines.isEmpty() ? EMBEDDED : REAL;
        System.err.println("measuring: " + guide.slug() + ", " + storage);
        int lines = LineCounter.of(guide, root.resolve("systems/src/main/java"));
        Path folder = Files.createTempDirectory("onsite-bench");
        try (var run = SystemUnderBenchmark.start(guide, engines, folder)) {
            String name = "| " + guide.name() + " | " + storage + " | ";
            var measured = run.measure();
            speeds.add(name + lines + " | " + measured.speed() + " |");
            crashes.add(name + measured.crash() + " |");
            if (guide.slug().equals(VIDEO)) {
                videos.add("| " + storage + " | " + run.video() + " |");
            }
        } finally {
            ScratchFolders.delete(folder);
        }
    }

    private String tables() {
        var text = new ArrayList<String>();
        text.add("""
                | system | storage | lines of code | ready | requests a second | CPU time each | p50 | p99 |
                |---|---|--:|--:|--:|--:|--:|--:|
                """ + String.join("\n", speeds));
        text.add("""
                | one of three servers killed | storage | requests failed | acknowledged writes lost | normal again |
                |---|---|--:|--:|--:|
                """ + String.join("\n", crashes));
        if (!videos.isEmpty()) {
            text.add("""
                    | video streaming | uploads | 10 s of video converted | edge hit rate |
                    |---|--:|--:|--:|
                    """ + String.join("\n", videos));
        }
        return String.join("\n\n", text);
    }
}
