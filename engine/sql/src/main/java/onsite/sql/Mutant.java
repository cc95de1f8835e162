package onsite.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A reference with one small mistake.
///
/// @param change the changed line, which is how `mutants.yaml` names it
record Mutant(String source, String change) {
    /// Each is a regular expression and its replacement.
    private static final List<String> MISTAKES = List.of(
            " < → <= ",
            " <= → < ",
            " > → >= ",
            " >= → > ",
            " <> → = ",
            " = → <> ",
            " \\+ → - ",
            " - → + ",
            " \\* → + ",
            "\\b0\\b→1",
            "\\b1\\b→2",
            "\\bAND\\b→OR",
            "\\bOR\\b→AND",
            "(LEFT|FULL) JOIN→JOIN",
            "FULL JOIN→LEFT JOIN",
            "(?<!LEFT |FULL |CROSS )JOIN→LEFT JOIN",
            "(?<!IS |NOT )DISTINCT (?!ON)→",
            " DESC→",
            "UNION ALL→UNION",
            "\\b(DENSE_RANK|ROW_NUMBER)\\(→RANK(",
            "\\bRANK\\(→DENSE_RANK(",
            "\\b(DENSE_)?RANK\\(→ROW_NUMBER(",
            "SUM\\(→MAX(",
            "SUM\\(→SUM(DISTINCT ",
            "MAX\\(→MIN(",
            "MIN\\(→MAX(",
            "COUNT\\([\\w.]+\\)→COUNT(*)",
            "COALESCE\\(((?:[^(),]|\\([^()]*\\))+), \\w+\\)→$1",
            "(ORDER BY .*), [\\w.]+( DESC)?→$1",
            "^ *(AND|ORDER BY|LIMIT|CONSTRAINT|HAVING) [^;]*→",
            " NOT NULL→",
            " WHERE \\(.*\\)→",
            " ?FOR UPDATE→",
            " ON DELETE CASCADE→",
            "REFERENCES \\w+(?=,|$)→$0 ON DELETE CASCADE");

    static List<Mutant> of(String reference) {
        var mutants = new ArrayList<Mutant>();
        List<String> lines =
                reference.lines().filter(line -> !line.strip().startsWith("--")).toList();
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            for (String mistake : MISTAKES) {
                String[] parts = mistake.split("→", -1);
                Pattern pattern = Pattern.compile(parts[0]);
                for (int start :
                        pattern.matcher(line).results().map(it -> it.start()).toList()) {
                    Matcher matcher = pattern.matcher(line);
                    var changed = new StringBuilder();
                    if (matcher.find(start)) {
                        matcher.appendReplacement(changed, parts[1]).appendTail(changed);
                    }
                    var copy = new ArrayList<>(lines);
                    copy.set(at, changed.toString());
                    String change = changed.toString().strip();
                    mutants.add(new Mutant(
                            String.join("\n", copy).replaceAll(",\\s*\\)", ")"),
                            change.length() < 2 ? "without " + line.strip() : change));
                }
            }
        }
        return mutants;
    }
}
