package stage;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import shop.DatabaseQuota;
import shop.Telemetry;

/// Looks after the database: creates it, runs jobs and people's SQL, and reports its gauges. The
/// quota applies to none of this.
final class Administrator {
    private static final int ROWS_MAX = 50;
    private static final int CELL_MAX = 300;
    private static final int STATEMENT_SECONDS = 5;

    record Product(int category, int cents, int discount) {}

    private record Job(String sql, boolean transaction, long began, Thread thread) {
        long seconds() {
            return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        }
    }

    private final DatabaseQuota quota;
    private final Telemetry telemetry = new Telemetry("database", "database", "");
    private final Map<String, Job> jobs = new ConcurrentHashMap<>();
    private final Map<Integer, Product> products = new ConcurrentHashMap<>();
    private Connection own;

    Administrator(Path data) throws IOException {
        quota = new DatabaseQuota(data);
        DoubleSupplier busy = Telemetry.percentOfTime(quota::busyNanos);
        telemetry.gauge("db.busy.percent", () -> Math.min(100, busy.getAsDouble()));
        telemetry.gauge("db.busy.limit", () -> 100);
        telemetry.gauge(
                "db.transaction.oldest",
                () ->
                        jobs.values().stream()
                                .filter(Job::transaction)
                                .mapToLong(Job::seconds)
                                .max()
                                .orElse(0));
        telemetry.gauge("queue.length", this::queueLength);
    }

    synchronized void create(String script) throws SQLException {
        own = quota.connectWithoutQuota();
        prepare(script);
    }

    synchronized void prepare(String script) throws SQLException {
        try (var statement = own.createStatement()) {
            statement.executeUpdate(script);
        }
    }

    synchronized void migrate(String release, String script) throws SQLException {
        prepare(script);
        try (var statement = own.prepareStatement("INSERT INTO schema_history VALUES (?, ?)")) {
            statement.setString(1, release);
            statement.setString(2, script);
            statement.execute();
        }
    }

    /// If somebody has broken the table, customers go by what they saw last.
    synchronized Product product(int id) {
        try (var statement = own.createStatement();
                var row =
                        statement.executeQuery(
                                "SELECT category, cents, discount FROM products WHERE id = "
                                        + id)) {
            if (row.next()) {
                products.put(id, new Product(row.getInt(1), row.getInt(2), row.getInt(3)));
            }
        } catch (SQLException e) {
            // the servers report it
        }
        return products.getOrDefault(id, new Product(1, 0, 0));
    }

    private synchronized int queueLength() {
        try (var statement = own.createStatement();
                var row =
                        statement.executeQuery(
                                "SELECT count(*) FROM outbox WHERE state = 'waiting'")) {
            return row.getInt(1);
        } catch (SQLException e) {
            return 0;
        }
    }

    void reportGauges() {
        telemetry.reportGauges();
    }

    /// Runs a statement that a person typed, for a few seconds at most.
    Map<String, Object> run(String sql, boolean writes) throws SQLException {
        if (!sql.matches(
                "(?is)\\s*(select|with|explain|pragma|values|insert|replace|update|delete|create|drop|alter|analyze|reindex|vacuum)\\b.*")) {
            throw new Supervisor.Refusal(
                    "Write one SQL statement that starts with a word such as SELECT, UPDATE or CREATE.");
        }
        if (sql.replaceAll("'[^']*'", "")
                .matches("(?is)(?!\\s*create\\s+trigger).*;\\s*[^\\s;].*")) {
            throw new Supervisor.Refusal("Run one statement at a time.");
        }
        try (var connection = quota.connectWithoutQuota();
                var statement = connection.createStatement()) {
            statement.execute("PRAGMA query_only = " + !writes);
            org.sqlite.ProgressHandler.setHandler(connection, 10_000, new Deadline());
            return statement.execute(sql)
                    ? table(statement.getResultSet())
                    : Map.of("changed", statement.getUpdateCount());
        } catch (SQLException e) {
            if (e.getMessage().contains("SQLITE_INTERRUPT")) {
                throw new Supervisor.Refusal(
                        "The statement was canceled after " + STATEMENT_SECONDS + " seconds.");
            }
            throw e;
        }
    }

    private static final class Deadline extends org.sqlite.ProgressHandler {
        private final long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(STATEMENT_SECONDS);

        @Override
        protected int progress() {
            return end - System.nanoTime() < 0 ? 1 : 0;
        }
    }

    Map<String, Object> plan(String sql) throws SQLException {
        var rows = (List<?>) run("EXPLAIN QUERY PLAN " + sql, true).get("rows");
        return Map.of(
                "columns",
                List.of("step"),
                "rows",
                rows.stream().map(row -> List.of(((List<?>) row).getLast())).toList());
    }

    private static Map<String, Object> table(ResultSet result) throws SQLException {
        var columns = new ArrayList<String>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            columns.add(result.getMetaData().getColumnLabel(i));
        }
        var rows = new ArrayList<List<String>>();
        while (rows.size() < ROWS_MAX && result.next()) {
            var row = new ArrayList<String>();
            for (int i = 1; i <= columns.size(); i++) {
                String cell = Objects.requireNonNullElse(result.getString(i), "NULL");
                row.add(cell.length() > CELL_MAX ? cell.substring(0, CELL_MAX) + "…" : cell);
            }
            rows.add(row);
        }
        return Map.of("columns", columns, "rows", rows);
    }

    Map<String, Object> jobs() {
        var rows = new ArrayList<List<Object>>();
        jobs.forEach((name, job) ->
                rows.add(
                        List.of(
                                name,
                                job.sql(),
                                job.transaction() ? "in a transaction" : "commits each statement",
                                job.seconds())));
        return Map.of("columns", List.of("job", "statement", "state", "seconds"), "rows", rows);
    }

    void start(String name, String sql, int times, boolean transaction) {
        Thread thread = Thread.ofPlatform().unstarted(() -> work(name, sql, times, transaction));
        jobs.put(name, new Job(sql, transaction, System.nanoTime(), thread));
        thread.start();
    }

    private void work(String name, String sql, int times, boolean transaction) {
        telemetry.info("The " + name + " has started");
        try (var connection = quota.connectWithoutQuota();
                var statement = connection.createStatement()) {
            statement.execute("PRAGMA busy_timeout = 20000");
            if (transaction) {
                statement.execute("BEGIN");
            }
            for (int i = 0; i < times; i++) {
                statement.executeUpdate(sql);
                Thread.sleep(1_000);
            }
            if (transaction) {
                statement.execute("COMMIT");
            }
            telemetry.info("The " + name + " is done");
        } catch (SQLException e) {
            telemetry.error("The " + name + " failed", e);
        } catch (InterruptedException e) {
            telemetry.info("The " + name + " was stopped");
        } finally {
            jobs.remove(name);
        }
    }

    String cancel(String name) throws InterruptedException {
        Job job = jobs.get(name);
        if (job == null) {
            throw new Supervisor.Refusal("No " + name + " is running.");
        }
        job.thread().interrupt();
        job.thread().join();
        return "Stopped the " + name + ".";
    }
}
