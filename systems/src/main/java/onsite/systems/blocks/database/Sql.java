package onsite.systems.blocks.database;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/// A statement that runs thousands of times a second, in plain JDBC.
///
/// Jdbi copies its configuration for each statement and looks up how to convert each value. That's
/// convenient, and takes longer than SQLite needs for a simple query. Values here are texts and
/// numbers, and errors are the same as Jdbi's.
///
/// @param text has a `?` for each value
public record Sql(String text) {
    /// Reads the current row.
    public interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    public <T> List<T> list(Handle db, Row<T> row, Object... values) {
        return run(db, statement -> {
            bind(statement, values);
            try (ResultSet rows = statement.executeQuery()) {
                var all = new ArrayList<T>();
                while (rows.next()) {
                    all.add(row.read(rows));
                }
                return all;
            }
        });
    }

    /// @return how many rows it has changed
    public int execute(Handle db, Object... values) {
        return run(db, statement -> {
            bind(statement, values);
            return statement.executeUpdate();
        });
    }

    /// Runs once for each list of values, in order, in one round trip.
    ///
    /// @return how many rows each run has changed
    public int[] executeAll(Handle db, List<? extends List<?>> runs) {
        return run(db, statement -> {
            for (List<?> values : runs) {
                bind(statement, values.toArray());
                statement.addBatch();
            }
            return statement.executeBatch();
        });
    }

    private <T> T run(Handle db, PreparedStatementCache.Use<T> use) {
        try {
            return PreparedStatementCache.use(db.getConnection(), text, use);
        } catch (SQLException e) {
            throw new UnableToExecuteStatementException(e.getMessage() + " in " + text, e, null);
        }
    }

    private static void bind(PreparedStatement statement, Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
    }
}
