package onsite.sql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.sql.Database.Row;
import onsite.sql.Schema.Column;
import onsite.sql.Schema.Table;

/// Draws small databases. Each uses only a few values per column, so ties, duplicates and childless rows are the rule.
/// PostgreSQL decides afterward which rows its constraints allow.
record DatabaseGenerator(SqlExercise exercise) {
    static final int SEEDS = 200;

    /// The last database has more rows than this in every table, to catch a stray `LIMIT`.
    private static final int MANY = 110;

    private static final int TWIN_OFFSET = 1_000;

    /// The values of a column that is no key, from the most ordinary to the strangest.
    List<Value> values(Table table, int index) {
        Column column = table.columns().get(index);
        List<Value> own = exercise.values(table.name() + "." + column.name());
        String usual = switch (column.type()) {
            case "text" -> "Ann,Bob,Cy,Dee";
            case "boolean" -> "false,true";
            case "date" -> "2025-03-10,2025-03-11,2025-03-12,2025-02-28,2024-03-10";
            case "timestamp" -> "2025-03-10 12:00,2025-03-11 00:00,2025-03-10 18:00,2025-02-28 23:59";
            default -> "1,2,3,0,-1,10";
        };
        Stream<String> others = Stream.of(column.choices().orElse(usual).split(", *", -1));
        return own.isEmpty() ? others.map(Value::parse).toList() : own;
    }

    /// @param seed from 1 to [#SEEDS]; later ones are larger
    Database draw(int seed) {
        var random = new Random(seed * 0x9E3779B97F4A7C15L);
        int size = tableSize(seed);
        var database = new Database(new ArrayList<>(), new LinkedHashMap<>());
        for (Table table : exercise.schema().tables()) {
            boolean child =
                    table.columns().stream().anyMatch(column -> column.parent().isPresent());
            int rowsMax = child ? 2 * size : size;
            boolean staysEmpty = random.nextInt(25) == 0;
            int count = staysEmpty ? 0 : 1 + random.nextInt(rowsMax);
            fill(database, table, seed == SEEDS ? MANY : count, random);
        }
        for (String name : exercise.settings().parameters().keySet()) {
            database.parameters().put(name, pick(few(exercise.values(name), 1, random), random));
        }
        List<Row> originals =
                database.of(pick(exercise.schema().tables(), random).name());
        if (seed % 2 == 0 && !originals.isEmpty()) {
            int twins = 1 + random.nextInt(Math.min(3, originals.size()));
            return new Database(withTwins(database.rows(), originals.subList(0, twins)), database.parameters());
        }
        return database;
    }

    /// Small databases come first.
    private static int tableSize(int seed) {
        if (seed <= 30) {
            return 3;
        }
        return seed <= 170 ? 6 : 12;
    }

    /// The IDs are shuffled, so that the stored order hides no missing `ORDER BY`.
    private void fill(Database database, Table table, int count, Random random) {
        var ids = new ArrayList<>(
                IntStream.rangeClosed(1, 2 * count).mapToObj(Value::of).toList());
        Collections.shuffle(ids, random);
        List<List<Value>> choices = table.columns().stream()
                .map(column -> choices(database, table, column, count, random))
                .toList();
        for (int row = 0; row < count; row++) {
            var cells = new ArrayList<>(List.of(ids.get(row)));
            for (int column = 1; column < choices.size(); column++) {
                boolean ownTable = table.columns().get(column).parent().equals(Optional.of(table.name()));
                // Earlier rows only, so there's no cycle, and often the latest, so there are long chains.
                cells.add(
                        ownTable && row > 0 && random.nextInt(4) > 0
                                ? ids.get(random.nextBoolean() ? row - 1 : random.nextInt(row))
                                : pick(choices.get(column), random));
            }
            database.rows().add(new Row(table.name(), cells));
        }
    }

    private List<Value> choices(Database database, Table table, Column column, int count, Random random) {
        List<Value> values = column.parent()
                .map(parent -> database.of(parent).stream().map(Row::id).toList())
                .orElseGet(() -> values(table, table.columns().indexOf(column)));
        boolean varied = column.parent().isPresent() || random.nextInt(3) == 0;
        List<Value> few = count == MANY ? new ArrayList<>(values) : few(values, varied ? 2 * values.size() : 3, random);
        if (few.isEmpty() || (column.isNullable() && random.nextBoolean())) {
            few.add(Value.NULL);
        }
        return few;
    }

    /// Usually includes the ordinary value, or few rows would get past a `WHERE`.
    private static List<Value> few(List<Value> values, int most, Random random) {
        var few = new ArrayList<Value>();
        if (!values.isEmpty()) {
            for (int left = 1 + random.nextInt(most); left > 0; left--) {
                few.add(pick(values, random));
            }
            if (random.nextInt(4) > 0) {
                few.add(values.getFirst());
            }
        }
        return few;
    }

    /// Copies rows with everything that refers to them. Chance alone rarely makes two sums equal.
    private List<Row> withTwins(List<Row> rows, List<Row> originals) {
        var all = new ArrayList<Row>();
        var copied = new HashSet<String>();
        for (Row row : rows) {
            Row twin = exercise.schema().relinked(row, (table, id) -> copied.contains(table + id) ? twin(id) : id);
            all.add(row);
            if (!twin.equals(row) || originals.contains(row)) {
                all.add(twin.with(0, twin(row.id())));
                copied.add(row.table() + row.id());
            }
        }
        return all;
    }

    private static Value twin(Value id) {
        return Value.of(TWIN_OFFSET + id.number());
    }

    static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }
}
