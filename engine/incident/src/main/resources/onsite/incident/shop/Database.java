package shop;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The shop's database, as one server sees it: a pool of connections that its threads share.
final class Database {
    private static final int WAIT_MILLIS = 2_000;

    interface Work<T> {
        T run(Session db) throws SQLException;
    }

    private final Settings settings;
    private final Telemetry telemetry;
    private final DatabaseQuota quota;
    private final Deque<Connection> idle = new ArrayDeque<>();
    private int used;
    private int waiting;

    Database(Path folder, Settings settings, Telemetry telemetry) throws IOException, SQLException {
        this.settings = settings;
        this.telemetry = telemetry;
        quota = new DatabaseQuota(folder);
        idle.add(quota.connect()); // now, so that the first customer doesn't wait for it
        telemetry.gauge("db.client.connection.used", () -> used);
        telemetry.gauge("db.client.connection.max", this::size);
        telemetry.gauge("db.client.connection.pending_requests", () -> waiting);
    }

    private int size() {
        return settings.number("connections", 1);
    }

    /// Runs this with a connection, and gives the connection back.
    <T> T with(Work<T> work) throws SQLException {
        try (Session db = open()) {
            return work.run(db);
        }
    }

    /// Takes a connection. Whoever calls this has to close it.
    Session open() throws SQLException {
        try (var _ = span("wait for a connection")) {
            return new Session(take());
        } catch (InterruptedException e) {
            throw new SQLException(e);
        }
    }

    private synchronized Connection take() throws SQLException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
        waiting++;
        try {
            while (used >= size()) {
                if (end - System.nanoTime() <= 0) {
                    throw new SQLException(
                            "No connection is available after " + WAIT_MILLIS + " ms");
                }
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } finally {
            waiting--;
        }
        Connection connection = idle.isEmpty() ? quota.connect() : idle.pop();
        used++;
        return connection;
    }

    private synchronized void giveBack(Connection connection) {
        idle.push(connection);
        used--;
        notify();
    }

    /// Null outside of a request.
    private Telemetry.Span span(String name) {
        return telemetry.isTracing() ? telemetry.begin(name) : null;
    }

    /// A connection, until it's closed.
    final class Session implements AutoCloseable {
        private final Connection connection;

        private Session(Connection connection) {
            this.connection = connection;
        }

        /// Runs any statement.
        ///
        /// @return its rows, each by the names of the columns
        List<Map<String, String>> run(String sql, Object... values) throws SQLException {
            try (var span = span("query")) {
                if (span != null) {
                    span.put("db.query.text", sql);
                }
                try (var statement = connection.prepareStatement(sql)) {
                    for (int i = 0; i < values.length; i++) {
                        statement.setObject(i + 1, values[i]);
                    }
                    return statement.execute() ? rows(statement.getResultSet()) : List.of();
                }
            }
        }

        /// Runs a statement that returns exactly one row.
        Map<String, String> one(String sql, Object... values) throws SQLException {
            var rows = run(sql, values);
            if (rows.size() != 1) {
                throw new SQLException(
                        "Expected one row, but found " + (rows.isEmpty() ? "none" : rows.size()));
            }
            return rows.getFirst();
        }

        @Override
        public void close() {
            giveBack(connection);
        }
    }

    private static List<Map<String, String>> rows(ResultSet result) throws SQLException {
        var rows = new ArrayList<Map<String, String>>();
        var columns = result.getMetaData();
        while (result.next()) {
            var row = new LinkedHashMap<String, String>();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                row.put(columns.getColumnLabel(i), result.getString(i));
            }
            rows.add(row);
        }
        return rows;
    }
}
