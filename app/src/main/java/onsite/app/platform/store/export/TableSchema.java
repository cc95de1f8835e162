package onsite.app.platform.store.export;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.StatementCache;
import onsite.app.platform.text.DisplaySanitizer;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/// A table of an older version, as the database itself describes it. An import fills it.
///
/// @param columns without `n`, the generated key, which differs between databases
record TableSchema(String name, List<Column> columns) {
    TableSchema {
        columns = List.copyOf(columns);
    }

    /// @param type such as `VARCHAR`
    /// @param required whether every row needs a value
    record Column(String name, String type, boolean required) {
        private boolean fits(Object value) {
            return switch (type) {
                case "VARCHAR", "TEXT" -> value instanceof String;
                case "INTEGER", "BIGINT" -> value instanceof Integer || value instanceof Long;
                default -> true;
            };
        }
    }

    /// All importable tables, by name.
    static Map<String, TableSchema> all(Handle handle) {
        Map<String, List<Column>> columns = new TreeMap<>();
        try (ResultSet found = handle.getConnection().getMetaData().getColumns(null, null, "%", "%")) {
            while (found.next()) {
                String table = found.getString("TABLE_NAME");
                String column = found.getString("COLUMN_NAME");
                if (!table.matches("(flyway|sqlite|old)_.*|people") && !column.equals("n")) {
                    columns.computeIfAbsent(table, _ -> new ArrayList<>())
                            .add(new Column(
                                    column,
                                    found.getString("TYPE_NAME"),
                                    found.getInt("NULLABLE") == DatabaseMetaData.columnNoNulls
                                            && found.getString("COLUMN_DEF") == null));
                }
            }
        } catch (SQLException e) {
            throw new ConnectionException(e);
        }
        return columns.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> new TableSchema(each.getKey(), each.getValue())));
    }

    /// @throws IllegalArgumentException if there is no such column
    Column column(String name) {
        return columns.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the table has no column " + DisplaySanitizer.quoted(name)));
    }

    /// Adds a row, unless there is one with the same key.
    ///
    /// @param row the values by column, without nulls
    /// @throws IllegalArgumentException if it breaks a constraint of the table
    void insert(StatementCache statements, Map<String, Object> row) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Column column : columns) {
            Object value = column.name().equals("person") ? Long.valueOf(1) : row.get(column.name());
            if (value != null) {
                values.put(column.name(), value);
            }
            if (value == null && column.required()) {
                throw new IllegalArgumentException("'" + column.name() + "' is missing");
            }
            // SQLite would convert it.
            if (value != null && !column.fits(value)) {
                throw new IllegalArgumentException("'%s' must be %s, not %s"
                        .formatted(
                                column.name(),
                                column.type().equals("VARCHAR") || column.type().equals("TEXT")
                                        ? "text"
                                        : "a whole number",
                                DisplaySanitizer.quoted(value)));
            }
        }
        try {
            statements.run(
                    "insert into %s (%s) values (?%s) on conflict do nothing"
                            .formatted(name, String.join(", ", values.keySet()), ", ?".repeat(values.size() - 1)),
                    List.copyOf(values.values()));
        } catch (UnableToExecuteStatementException e) {
            if (DiskFullException.caused(e)) {
                throw e;
            }
            // [SQLITE_CONSTRAINT_CHECK] … (CHECK constraint failed: minutes > 0)
            throw new IllegalArgumentException(
                    Optional.ofNullable(e.getCause())
                            .map(Throwable::getMessage)
                            .orElse("it can't be stored")
                            .replaceFirst("(?s).*? \\((.*)\\)$", "$1"),
                    e);
        }
    }
}
