package onsite.bench;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Finds the bottleneck: samples the servers' metrics and the write locks, and adds up CPU time.
final class BottleneckSampler {
    private static final Pattern METRIC = Pattern.compile(
            "(?m)^(onsite_(?:jobs_waiting|jobs_oldest_seconds|workers_busy|workers_alive))" + " (\\S+)$");

    private static final Pattern HEAP = Pattern.compile("(?m)^jvm_memory_used_bytes\\{area=\"heap\".* (\\S+)$");
    private static final Pattern LIVE_HEAP = Pattern.compile("(?m)^jvm_gc_live_data_size_bytes (\\S+)$");
    private static final Pattern WAITED = Pattern.compile("(?m)^onsite_store_waiting_seconds_total (\\S+)$");

    /// Each column's name is a row in the report. A member's lock has a negative key.
    private static final String LOCKS = """
        select count(distinct pid) filter (where locktype = 'advisory' and granted and mode = 'ExclusiveLock')
                 as "transactions that are writing",
               count(*) filter (where locktype = 'advisory' and not granted and classid::bigint >= 2 ^ 31)
                 as "waiting in PostgreSQL for the same member",
               count(*) filter (where locktype = 'advisory' and not granted and classid::bigint < 2 ^ 31)
                 as "waiting in PostgreSQL for accounts or the whole group",
               count(*) filter (where locktype <> 'advisory' and not granted)
                 as "waiting in PostgreSQL for a row or to notify"
        from pg_locks
        """;

    private final Cluster cluster;
    private final Map<String, Double> before;
    private final Map<String, DoubleSummaryStatistics> samples = new TreeMap<>();

    /// Each server's latest value of [#WAITED].
    private final Map<Integer, Double> waitedByServer = new HashMap<>();

    private double waitedSeconds;

    BottleneckSampler(Cluster cluster) throws IOException {
        this.cluster = cluster;
        this.before = cpuSeconds();
    }

    /// @param end a value of [System#nanoTime]
    void sampleMetrics(SimulatedUser administrator, long end) throws InterruptedException {
        while (System.nanoTime() < end) {
            for (int server = 0; server < cluster.servers.size(); server++) {
                Optional<String> metrics = administrator.getFrom(server, "/metrics");
                if (metrics.isPresent()) {
                    addMetrics(server, metrics.get());
                }
            }
            Thread.sleep(2000);
        }
    }

    private synchronized void addMetrics(int server, String metrics) {
        METRIC.matcher(metrics)
                .results()
                .forEach(found -> add("`" + found.group(1) + "`", Double.parseDouble(found.group(2))));
        add("a server's heap, MB", total(HEAP, metrics) / 1e6);
        add("a server's heap after its last full collection, MB", total(LIVE_HEAP, metrics) / 1e6);
        double waited = total(WAITED, metrics);
        double earlier = waitedByServer.getOrDefault(server, waited);
        boolean restarted = waited < earlier;
        waitedSeconds += restarted ? waited : waited - earlier;
        waitedByServer.put(server, waited);
    }

    private static double total(Pattern metric, String metrics) {
        return metric.matcher(metrics)
                .results()
                .mapToDouble(found -> Double.parseDouble(found.group(1)))
                .sum();
    }

    void sampleLocks(long end) throws InterruptedException {
        while (System.nanoTime() < end) {
            try (Connection connection = cluster.connect();
                    Statement statement = connection.createStatement()) {
                while (System.nanoTime() < end) {
                    try (ResultSet row = statement.executeQuery(LOCKS)) {
                        addColumns(row);
                    }
                    Thread.sleep(100);
                }
            } catch (SQLException e) {
                Thread.sleep(1000); // the database was killed
            }
        }
    }

    private void addColumns(ResultSet row) throws SQLException {
        while (row.next()) {
            for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                add(row.getMetaData().getColumnLabel(column), row.getInt(column));
            }
        }
    }

    private synchronized void add(String name, double value) {
        samples.computeIfAbsent(name, _ -> new DoubleSummaryStatistics()).accept(value);
    }

    private Map<String, Double> cpuSeconds() throws IOException {
        Map<String, Double> seconds = new LinkedHashMap<>();
        seconds.put("servers", sum(cluster.servers));
        seconds.put("workers themselves", sum(cluster.workers));
        seconds.put("PostgreSQL", sum(cluster.databases));
        seconds.put(
                "the simulated people",
                MachineInfo.cpuSeconds(ProcessHandle.current().pid()));
        double known = seconds.values().stream().mapToDouble(each -> each).sum();
        seconds.put(
                "compilers, submitted programs, and all else on this machine",
                MachineInfo.ticks(MachineInfo.BUSY) / 100.0 - known);
        seconds.put("taken by the hypervisor", MachineInfo.ticks(List.of(8)) / 100.0);
        seconds.put("idle", MachineInfo.ticks(List.of(4, 5)) / 100.0);
        return seconds;
    }

    private static double sum(List<ClusterNode> nodes) {
        return nodes.stream().mapToDouble(ClusterNode::cpuSeconds).sum();
    }

    /// @param verdicts how many there were since this was created
    synchronized String report(int verdicts) throws IOException {
        Map<String, Double> used = cpuSeconds();
        used.replaceAll((name, now) -> now - before.getOrDefault(name, 0.0));
        double all = used.values().stream().mapToDouble(each -> each).sum();
        var text = new StringBuilder("| processor time | seconds | share | ms for each verdict |\n");
        text.append("|---|---|---|---|\n");
        used.forEach((name, seconds) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %.0f | %.0f%% | %.0f |\n",
                name,
                seconds,
                100 * seconds / all,
                1000 * seconds / Math.max(1, verdicts))));
        text.append("\n| sampled | lowest | mean | highest |\n|---|---|---|---|\n");
        samples.forEach((name, values) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %.2f | %.2f | %.2f |\n",
                name,
                values.getMin(),
                values.getAverage(),
                values.getMax())));
        text.append(String.format(
                Locale.ROOT,
                "\nThe servers took %.1f s to get write locks and connections, or %.1f ms for each verdict.\n",
                waitedSeconds,
                1000 * waitedSeconds / Math.max(1, verdicts)));
        return text.toString();
    }
}
