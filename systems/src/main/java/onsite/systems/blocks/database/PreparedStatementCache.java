package onsite.systems.blocks.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import org.sqlite.SQLiteConnection;

/// An LRU cache of prepared statements for each SQLite connection, because parsing and planning a simple query takes
/// longer than running it. PostgreSQL's driver does this on its own.
final class PreparedStatementCache {
    interface Use<T> {
        T with(PreparedStatement statement) throws SQLException;
    }

    private static final int KEPT_MAX = 32;

    /// Only the thread that has borrowed a connection touches its statements.
    private static final Map<Connection, SequencedMap<String, PreparedStatement>> kept = new ConcurrentHashMap<>();

    private PreparedStatementCache() {}

    static <T> T use(Connection pooled, String sql, Use<T> use) throws SQLException {
        if (!pooled.isWrapperFor(SQLiteConnection.class)) {
            try (PreparedStatement statement = pooled.prepareStatement(sql)) {
                return use.with(statement);
            }
        }
        Connection connection = pooled.unwrap(SQLiteConnection.class);
        var statements = of(connection);
        PreparedStatement statement = statements.remove(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
        }
        T result;
        try {
            result = use.with(statement);
        } catch (SQLException | RuntimeException e) {
            statement.close(); // it may be halfway through something
            throw e;
        }
        statements.putLast(sql, statement);
        if (statements.size() > KEPT_MAX) {
            statements.pollFirstEntry().getValue().close();
        }
        return result;
    }

    private static SequencedMap<String, PreparedStatement> of(Connection connection) throws SQLException {
        if (!kept.containsKey(connection)) {
            for (Connection old : List.copyOf(kept.keySet())) {
                if (old.isClosed()) { // that has closed its statements, too
                    kept.remove(old);
                }
            }
        }
        return kept.computeIfAbsent(connection, _ -> new LinkedHashMap<>());
    }
}
