package onsite.sql;

import static onsite.sql.SqlCatalog.require;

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
            } else {
                require(line.equals("independent"), "“" + line + "” is no parameter: write :name = value");
            }
        }
        var rows = new ArrayList<Row>();
        Optional<Answer> result = Optional.empty();
        for (String section : sections.subList(1, sections.size())) {
            List<String> lines = lines(section);
            String name = lines.getFirst();
            Answer table = table(name, lines.subList(1, lines.size()));
            if (name.equals("result")) {
                result = Optional.of(table);
            } else {
                List<String> columns = schema.table(name).names();
                require(table.columns().equals(columns), name + " needs the columns " + columns);
                table.rows().forEach(cells -> rows.add(new Row(name, cells)));
            }
        }
        rows.sort(Comparator.comparingInt(row -> schema.tables().indexOf(schema.table(row.table()))));
        return new WrittenCase(
                head.getFirst(), new Database(rows, first), second, result, head.contains("independent"));
    }

    private static List<String> lines(String text) {
        require(!text.isBlank(), "a heading is empty: write the case's title, or the table's name");
        return List.of(text.strip().split("\\s*\\n\\s*", -1));
    }

    private static Answer table(String name, List<String> lines) {
        require(lines.size() >= 2, name + " needs a table, with a header and a line of dashes");
        List<String> columns = cells(lines.getFirst());
        var rows = new ArrayList<List<Value>>();
        for (String line : lines.subList(2, lines.size())) {
            require(cells(line).size() == columns.size(), line + " doesn't fit the header of " + name);
            rows.add(cells(line).stream().map(Value::parse).toList());
        }
        return new Answer(columns, rows);
    }

    private static List<String> cells(String line) {
        return List.of(line.replaceAll("^\\| *| *\\|$", "").split(" *\\| *", -1));
    }
}
