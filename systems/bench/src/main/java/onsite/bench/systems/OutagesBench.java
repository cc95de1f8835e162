package onsite.bench.systems;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import onsite.systems.run.BackingService;
import onsite.systems.run.DisposableBackingService;

/// Stops each engine for a while, under the systems that use it. See `bench/outages`.
public final class OutagesBench {
    private static final Duration BEFORE = Duration.ofSeconds(5);
    private static final Duration AFTER = Duration.ofSeconds(15);
    private static final int SECONDS = 60;

    /// The systems that use each engine. The search engine uses none.
    private static final Map<BackingService, List<String>> USERS = Map.of(
            BackingService.POSTGRESQL,
            List.of("url-shortener", "news-feed", "chat", "video-streaming", "ride-sharing"),
            BackingService.REDIS,
            List.of("chat", "distributed-cache", "rate-limiter"),
            BackingService.RABBITMQ,
            List.of("video-streaming"));

    private final Path log;
    private final Duration down;
    private final List<String> rows = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();

    private OutagesBench(Path log, Duration down) {
        this.log = log;
        this.down = down;
    }

    /// @param arguments the project's folder, a file that gets a copy of our standard error, and optionally the
    ///     only engine to stop, and for how many seconds
    public static void main(String[] arguments) throws Exception {
        List<BackingService> chosen = List.of(BackingService.values());
        int seconds = SECONDS;
        for (String word : List.of(arguments).subList(2, arguments.length)) {
            if (word.matches("[1-9]\\d{0,3}")) {
                seconds = Integer.parseInt(word);
            } else if (word.matches("postgresql|redis|rabbitmq")) {
                chosen = List.of(BackingService.valueOf(word.toUpperCase(Locale.ROOT)));
            } else {
                System.err.println(word + " is neither postgresql, redis, rabbitmq nor a number of seconds.");
                System.exit(2);
            }
        }
        boolean whole = arguments.length == 2;
        String machine = ResultsDocument.machine();
        var bench = new OutagesBench(Path.of(arguments[1]), Duration.ofSeconds(seconds));
        bench.measure(chosen);
        String report = bench.tables() + "\n\n" + machine;
        System.out.println(report);
        if (whole) {
            ResultsDocument.write(Path.of(arguments[0], "bench/results/systems.md"), "bench/outages", report);
        }
        System.exit(0); // clients' libraries leave threads behind
    }

    private void measure(List<BackingService> chosen) throws Exception {
        Deque<AutoCloseable> started = new ArrayDeque<>();
        // Engines are daemons, so they would outlive a Ctrl+C.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> closeAll(started)));
        try {
            var engines = new EnumMap<BackingService, DisposableBackingService>(BackingService.class);
            var options = new HashMap<String, String>();
            for (BackingService engine : BackingService.values()) {
                var own = new DisposableBackingService(engine);
                started.push(own);
                own.start();
                engines.put(engine, own);
                options.putAll(own.option());
            }
            for (BackingService engine : chosen) {
                var systems = new ArrayList<OutageExperiment>();
                try {
                    for (String slug : USERS.getOrDefault(engine, List.of())) {
                        systems.add(new OutageExperiment(slug, options));
                    }
                    stop(engine.title(), Objects.requireNonNull(engines.get(engine)), systems);
                } finally {
                    closeAll(new ArrayDeque<>(systems));
                }
            }
        } finally {
            closeAll(started);
        }
    }

    private static synchronized void closeAll(Deque<AutoCloseable> all) {
        while (!all.isEmpty()) {
            try {
                all.pop().close();
            } catch (Exception e) {
                System.err.println("Couldn't clean up: " + e);
            }
        }
    }

    private void stop(String title, DisposableBackingService engine, List<OutageExperiment> systems) throws Exception {
        systems.forEach(OutageExperiment::begin);
        Thread.sleep(BEFORE);
        System.out.println("stopping " + title + " for " + down.toSeconds() + " s");
        int linesBefore = Files.readAllLines(log).size();
        long stopped = System.nanoTime();
        engine.stop();
        Thread.sleep(down);
        engine.start();
        long back = System.nanoTime();
        Thread.sleep(AFTER);
        systems.forEach(OutageExperiment::end);
        logged.add("| %s | %d | %,d |"
                .formatted(
                        title,
                        systems.size() * OutageExperiment.SERVERS,
                        Files.readAllLines(log).size() - linesBefore));
        for (OutageExperiment system : systems) {
            rows.add("| " + title + " | " + system.cells(stopped, back) + " |");
        }
    }

    private String tables() {
        return """
        | stopped | system | requests failed | slowest answer | normal again | acknowledged writes lost |
        |---|---|--:|--:|--:|--:|
        %s

        | stopped | servers | lines logged |
        |---|--:|--:|
        %s\
        """.formatted(String.join("\n", rows), String.join("\n", logged));
    }
}
