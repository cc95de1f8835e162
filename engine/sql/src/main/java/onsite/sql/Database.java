package onsite.sql;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import onsite.exercise.text.HumanFormat;

/// One case: the contents of all tables, and the values of the parameters.
///
/// @param rows parents first, in the order in which they're stored
public record Database(List<Row> rows, Map<String, Value> parameters) {

    /// @param cells in the order of the table's columns, so the ID comes first
    public record Row(String table, List<Value> cells) {
        Value id() {
            return cells.getFirst();
        }

        Row with(int column, Value value) {
            var changed = new ArrayList<>(cells);
            changed.set(column, value);
            return new Row(table, changed);
        }

        String tuple() {
            return cells.stream().map(Value::sql).collect(Collectors.joining(", ", "(", ")"));
        }

        String insert() {
            return "INSERT INTO " + table + " VALUES " + tuple();
        }
    }

    List<Row> of(String table) {
        return rows.stream().filter(row -> row.table().equals(table)).toList();
    }

    Database map(UnaryOperator<Row> change) {
        return new Database(rows.stream().map(change).toList(), parameters);
    }

    Database with(String parameter, Value value) {
        var changed = new LinkedHashMap<>(parameters);
        changed.put(parameter, value);
        return new Database(rows, changed);
    }

    /// One statement for each table that has rows.
    String inserts() {
        return rows.stream()
                .map(Row::table)
                .distinct()
                .map(table -> of(table).stream()
                        .map(Row::tuple)
                        .collect(Collectors.joining(",\n  ", "INSERT INTO " + table + " VALUES\n  ", ";\n")))
                .collect(Collectors.joining());
    }

    /// A script that makes the scratchpad hold this case.
    String script(Schema schema) {
        var script = new StringBuilder();
        parameters.forEach((name, value) -> script.append("\\set " + name + " " + value.sql() + "\n"));
        return script + "TRUNCATE " + schema.names() + ";\n" + inserts();
    }

    static String words(Map<String, Value> parameters) {
        var words = new ArrayList<String>();
        parameters.forEach((name, value) -> words.add(":" + name + " is " + value.shown()));
        return HumanFormat.list(words);
    }

    /// The parameters, then each table.
    public List<Exhibit> exhibits(Schema schema) {
        var exhibits = new ArrayList<Exhibit>();
        if (!parameters.isEmpty()) {
            exhibits.add(Exhibit.note(words(parameters) + "."));
        }
        for (Schema.Table table : schema.tables()) {
            List<List<Value>> cells = of(table.name()).stream().map(Row::cells).toList();
            exhibits.add(new Answer(table.names(), cells).exhibit(table.name()));
        }
        return exhibits;
    }
}
