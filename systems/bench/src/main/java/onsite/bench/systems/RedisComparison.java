package onsite.bench.systems;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.systems.run.LaunchOptions;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.ScratchFolders;
import onsite.systems.run.SystemGuide;

/// Runs `redis-benchmark` against Redis, one node of the distributed cache, and three.
final class RedisComparison {
    private static final int REQUESTS = 30_000;
    private static final int PIPELINE = 16;
    private static final Pattern ROW = Pattern.compile("(?m)^\"(SET|GET)\",\"([\\d.]+)\"");

    private RedisComparison() {}

    static String compare() throws Exception {
        System.err.println("measuring: the distributed cache beside Redis");
        Path folder = Files.createTempDirectory("onsite-bench");
        int port = SystemUnderBenchmark.freePorts();
        // Neither saves anything to disk.
        Process redis = new ProcessBuilder(
                        "redis-server",
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        String.valueOf(port),
                        "--save",
                        "",
                        "--dir",
                        folder.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<List<String>> columns = new ArrayList<>();
        try {
            while (RunningSystem.isFree(port)) {
                if (!redis.isAlive()) {
                    throw new IOException("redis-server didn't start.");
                }
                Thread.onSpinWait();
            }
            columns.add(perSecond(port));
        } finally {
            redis.destroy();
            redis.waitFor(10, TimeUnit.SECONDS);
        }
        for (int nodes : List.of(1, 3)) {
            var launch = new LaunchOptions(SystemUnderBenchmark.freePorts(), nodes, folder, false, Map.of());
            var cache = SystemGuide.find("distributed-cache").orElseThrow();
            try (var system = RunningSystem.start(cache, launch)) {
                columns.add(perSecond(system.clientPorts().getFirst()));
            }
        }
        ScratchFolders.delete(folder);

        var names = List.of("`SET`", "`GET`", "`SET`, 16 in a pipeline", "`GET`, 16 in a pipeline");
        var rows = new ArrayList<String>();
        for (int i = 0; i < names.size(); i++) {
            int row = i;
            var cells = columns.stream().map(column -> column.get(row)).toList();
            rows.add("| " + names.get(i) + " | " + String.join(" | ", cells) + " |");
        }
        return """
        | requests a second | Redis | one node of ours | three nodes |
        |---|--:|--:|--:|
        """ + String.join("\n", rows);
    }

    private static List<String> perSecond(int port) throws IOException, InterruptedException {
        run(port, 1, REQUESTS / 3); // warms up
        var all = new ArrayList<>(run(port, 1, REQUESTS));
        run(port, PIPELINE, REQUESTS);
        all.addAll(run(port, PIPELINE, 3 * REQUESTS));
        return all;
    }

    /// @return `SET`, then `GET`
    private static List<String> run(int port, int pipeline, int requests) throws IOException, InterruptedException {
        String command =
                "redis-benchmark -p %d -t set,get -n %d -r 10000 -P %d --csv".formatted(port, requests, pipeline);
        Process client =
                new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
        String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        List<MatchResult> rows = ROW.matcher(output).results().toList();
        if (client.waitFor() != 0 || rows.size() != 2) {
            throw new IOException(command + " failed: " + output);
        }
        return rows.stream()
                .map(row -> ResultsDocument.rounded(Double.parseDouble(row.group(2))))
                .toList();
    }
}
