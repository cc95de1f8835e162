package onsite.sql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.sql.Database.Row;
import onsite.sql.Schema.Table;

/// The ways to make a database smaller or more ordinary.
record DatabaseSteps(SqlExercise exercise) {
    private static final long ROW_WEIGHT = 1_000_000;

    /// Rows count most, then strange values and high IDs.
    long weight(Database database) {
        long weight = exercise.strangeness(database.parameters());
        for (Table table : exercise.schema().tables()) {
            List<Row> rows = database.of(table.name());
            weight += rows.stream()
                    .mapToLong(row -> ROW_WEIGHT + row.id().number())
                    .sum();
            for (int column : plainColumns(table)) {
                List<Value> values = new DatabaseGenerator(exercise).values(table, column);
                for (Row row : rows) {
                    weight += row.cells().get(column).strangeness(values);
                }
            }
        }
        return weight;
    }

    private static List<Integer> plainColumns(Table table) {
        return IntStream.range(1, table.columns().size())
                .filter(column -> table.columns().get(column).parent().isEmpty())
                .boxed()
                .toList();
    }

    /// Boldest first.
    List<Database> smaller(Database database) {
        var steps = new ArrayList<Database>();
        for (Table table : exercise.schema().tables()) {
            List<Row> rows = database.of(table.name());
            steps.add(without(database, rows));
            steps.add(without(database, rows.subList(0, rows.size() / 2)));
            steps.add(without(database, rows.subList(rows.size() / 2, rows.size())));
        }
        database.rows().forEach(row -> steps.add(without(database, List.of(row))));
        for (Row row : database.rows()) { // another row inherits its children, or nobody does
            // Its own child would become its own parent.
            Stream<Row> heirs =
                    database.of(row.table()).stream().filter(it -> it.cells().lastIndexOf(row.id()) < 1);
            Stream.concat(heirs.map(Row::id).limit(3), Stream.of(Value.NULL))
                    .map(heir -> redirected(database, row.table(), id -> id.equals(row.id()) ? heir : id))
                    .forEach(adopted -> steps.add(without(adopted, List.of(row))));
        }
        exercise.schema().tables().forEach(table -> addOrdinary(steps, database, table));
        for (String name : database.parameters().keySet()) {
            exercise.values(name).forEach(value -> steps.add(database.with(name, value)));
        }
        return steps;
    }

    private void addOrdinary(List<Database> steps, Database database, Table table) {
        List<Row> rows = database.of(table.name());
        List<Long> ids = rows.stream().map(row -> row.id().number()).sorted().toList();
        UnaryOperator<Value> rank = id -> Value.of(ids.indexOf(id.number()) + 1L);
        steps.add(redirected(database, table.name(), rank)
                .map(row -> row.table().equals(table.name()) ? row.with(0, rank.apply(row.id())) : row));
        for (int column : plainColumns(table)) {
            List<Value> values = new DatabaseGenerator(exercise).values(table, column);
            steps.add(
                    database.map(row -> row.table().equals(table.name()) ? row.with(column, values.getFirst()) : row));
            for (Value value : values.subList(0, Math.min(2, values.size()))) {
                rows.forEach(one -> steps.add(database.map(row -> row.equals(one) ? row.with(column, value) : row)));
            }
        }
    }

    /// Also removes the rows that refer to them.
    Database without(Database database, Collection<Row> gone) {
        var kept = new ArrayList<Row>();
        Set<String> removed = new HashSet<>();
        for (Row row : database.rows()) {
            Row cut = exercise.schema().relinked(row, (table, id) -> removed.contains(table + id) ? Value.NULL : id);
            if (!cut.equals(row) || gone.contains(row)) {
                removed.add(row.table() + row.id());
            } else {
                kept.add(row);
            }
        }
        return new Database(kept, database.parameters());
    }

    private Database redirected(Database database, String table, UnaryOperator<Value> newId) {
        return database.map(
                row -> exercise.schema().relinked(row, (parent, id) -> parent.equals(table) ? newId.apply(id) : id));
    }
}
