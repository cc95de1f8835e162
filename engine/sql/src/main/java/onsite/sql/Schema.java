package onsite.sql;

import static onsite.sql.SqlCatalog.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.sql.Database.Row;

/// An exercise's tables, parents first. Its file has one column on each line, so that a page can show it without
/// starting PostgreSQL.
public record Schema(String sql, List<Table> tables) {
    private static final Pattern TABLE = Pattern.compile("(?ms)^CREATE TABLE (\\w+) \\(\\n(.*?)^\\);");
    private static final Pattern COLUMN =
            Pattern.compile("\\s*([a-z]\\w*) +(\\w+(?:\\([\\d, ]+\\))?) *(.*?),? *(?:-- |$)(.*)");
    private static final Pattern PARENT = Pattern.compile("REFERENCES (\\w+)");
    private static final Pattern CHOICES = Pattern.compile(" IN \\(('.*?')\\)");

    /// @param constraints those that have a line of their own
    public record Table(String name, List<Column> columns, List<String> constraints) {
        public List<String> names() {
            return columns.stream().map(Column::name).toList();
        }
    }

    public record Column(String name, String type, String constraints, String comment) {
        boolean isNullable() {
            return !constraints.contains("NOT NULL") && !constraints.contains("PRIMARY KEY");
        }

        /// The table that it refers to.
        Optional<String> parent() {
            return PARENT.matcher(constraints).results().findFirst().map(it -> it.group(1));
        }

        /// The list in its `CHECK (… IN (…))`.
        Optional<String> choices() {
            return CHOICES.matcher(constraints).results().findFirst().map(it -> it.group(1));
        }
    }

    /// @throws IllegalArgumentException with a sentence for the author
    static Schema parse(String sql) {
        var tables = new ArrayList<Table>();
        for (MatchResult table : TABLE.matcher(sql).results().toList()) {
            var columns = new ArrayList<Column>();
            var constraints = new ArrayList<String>();
            for (String line : table.group(2).lines().toList()) {
                Matcher column = COLUMN.matcher(line);
                if (column.matches()) {
                    columns.add(new Column(column.group(1), column.group(2), column.group(3), column.group(4)));
                } else {
                    constraints.add(line.strip().replaceFirst(",$", ""));
                }
            }
            tables.add(new Table(table.group(1), List.copyOf(columns), List.copyOf(constraints)));
            require(
                    tables.getLast().names().indexOf("id") == 0,
                    table.group(1) + " must start with a column called id");
        }
        int declared = sql.split("CREATE TABLE", -1).length - 1;
        require(tables.size() == declared, "write CREATE TABLE name ( and ); and each column on a line of its own");
        return new Schema(sql, List.copyOf(tables));
    }

    Table table(String name) {
        return tables.stream()
                .filter(table -> table.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("schema.sql has no table called " + name));
    }

    /// Replaces each ID that a row refers to. The function gets the table of that ID, too.
    Row relinked(Row row, BiFunction<String, Value, Value> newId) {
        var cells = new ArrayList<Value>();
        for (Column column : table(row.table()).columns()) {
            Value cell = row.cells().get(cells.size());
            boolean refers = !cells.isEmpty() && column.parent().isPresent() && !cell.equals(Value.NULL);
            cells.add(refers ? newId.apply(column.parent().orElseThrow(), cell) : cell);
        }
        return new Row(row.table(), cells);
    }

    /// Separated by commas.
    String names() {
        return tables.stream().map(Table::name).collect(Collectors.joining(", "));
    }
}
