package onsite.sql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.sql.Database.Row;

/// A case from an exercise's `cases.md`.
///
/// @param second the parameters of a race's second client
/// @param result the expected answer, which only the example has
/// @param independent whether a race's clients must not wait for each other
public record WrittenCase(
        String title, Database database, Map<String, Value> second, Optional<Answer> result, boolean independent) {
    private static final String RESULT = "result";
    private static final Pattern PARAMETER = Pattern.compile(":(\\w+) = (.+?)(?: \\| (.+))?");

    /// @throws IllegalArgumentException with a sentence for the author
    static List<WrittenCase> parseAll(String markdown, Schema schema) {
        return Pattern.compile("(?m)^# ")
                .splitAsStream(markdown)
                .filter(text -> !text.isBlank())
                .map(text -> parse(text, schema))
                .toList();
    }

    private static WrittenCase parse(String text, Schema schema) {
        List<String> sections = List.of(text.split("(?m)^## ", -1));
        List<String> head = lines(sections.getFirst());
        var first = new LinkedHashMap<String, Value>();
        var second = new LinkedHashMap<String, Value>();
        for (String line : head.subList(1, head.size())) {
            Matcher parameter = PARAMETER.matcher(line);
            if (parameter.matches()) {
                first.put(parameter.group(1), Value.parse(parameter.group(2)));
                second.put(parameter.group(1), Value.parse(parameter.group(parameter.group(3) == null ? 2 : 3)));
            } else if (!line.equals("independent")) {
                throw new IllegalArgumentException("“" + line + "” is no parameter: write :name = value");
            }
        }
        var rows = new ArrayList<Row>();
        Optional<Answer> result = Optional.empty();
        for (String section : sections.subList(1, sections.size())) {
            List<String> lines = lines(section);
            String name = lines.getFirst();
            Answer table = table(name, lines.subList(1, lines.size()));
            if (name.equals(RESULT)) {
                result = Optional.of(table);
            } else if (table.columns().equals(schema.table(name).names())) {
                table.rows().forEach(cells -> rows.add(new Row(name, cells)));
            } else {
                throw new IllegalArgumentException(
                        name + " needs the columns " + schema.table(name).names());
            }
        }
        rows.sort(Comparator.comparing(row -> schema.tables().indexOf(schema.table(row.table()))));
        return new WrittenCase(
                head.getFirst(), new Database(rows, first), second, result, head.contains("independent"));
    }

    private static List<String> lines(String text) {
        List<String> lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("a heading is empty: write the case's title, or the table's name");
        }
        return lines;
    }

    private static Answer table(String name, List<String> lines) {
        List<List<String>> cells = lines.stream()
                .filter(line -> !line.matches("[|: -]+"))
                .map(line -> List.of(line.replaceAll("^\\| *| *\\|$", "").split(" *\\| *", -1)))
                .toList();
        if (cells.isEmpty()
                || cells.stream().anyMatch(row -> row.size() != cells.getFirst().size())) {
            throw new IllegalArgumentException(
                    name + " must be a table with as many cells in each row as in its header");
        }
        return new Answer(
                cells.getFirst(),
                cells.stream()
                        .skip(1)
                        .map(row -> row.stream().map(Value::parse).toList())
                        .toList());
    }
}
