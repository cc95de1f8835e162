package onsite.bench;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the bottleneck: samples the servers' metrics and the write lock, and adds up CPU time.
final class BottleneckSampler {
    private static final Pattern METRIC = Pattern.compile(
            "(?m)^(onsite_(?:jobs_waiting|jobs_oldest_seconds|workers_busy|workers_alive))" + " (\\S+)$");

    /// The locks for each person's drafts have negative keys.
    private static final String WRITING =
            "select count(*) from pg_locks where locktype = 'advisory' and granted" + " and classid::bigint < 2 ^ 31";

    private final Cluster cluster;
    private final Map<String, Double> before;
    private final Map<String, DoubleSummaryStatistics> samples = new TreeMap<>();

    BottleneckSampler(Cluster cluster) throws IOException {
        this.cluster = cluster;
        this.before = cpuSeconds();
    }

    /// @param end a value of [System#nanoTime]
    void sampleMetrics(SimulatedUser administrator, long end) throws IOException, InterruptedException {
        while (System.nanoTime() < end) {
            for (Matcher found = METRIC.matcher(administrator.get("/metrics")); found.find(); ) {
                add("`" + found.group(1) + "`", Double.parseDouble(found.group(2)));
            }
            Thread.sleep(2000);
        }
    }

    void sampleLock(long end) throws InterruptedException {
        while (System.nanoTime() < end) {
            try (Connection connection = cluster.connect();
                    Statement statement = connection.createStatement()) {
                while (System.nanoTime() < end) {
                    try (ResultSet row = statement.executeQuery(WRITING)) {
                        add("somebody holds the lock for writers", row.next() ? row.getInt(1) : 0);
                    }
                    Thread.sleep(100);
                }
            } catch (SQLException e) {
                Thread.sleep(1000); // the database was killed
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
        return text.toString();
    }
}
