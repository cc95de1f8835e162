package onsite.sql;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.exercise.Judgement;
import onsite.exercise.text.HumanFormat;
import onsite.runner.wire.Json;

/// One piece of a verdict's evidence. Judgements store these as JSON, so keep the components' names.
///
/// @param text a sentence, a listing, or the small print of a table
/// @param marks a remark for each row, such as `missing`; most are empty
public record Exhibit(
        Kind kind, String title, String text, List<String> columns, List<List<String>> rows, List<String> marks) {
    static final ObjectMapper JSON = Json.MAPPER;
    static final String SCRIPT = "Script";

    private static final int ROWS_MAX = 40;
    private static final int CELL_MAX = 120;
    private static final int LISTING_MAX = 20_000;

    public enum Kind {
        NOTE,
        TABLE,
        /// Preformatted text, such as a plan.
        LISTING,
        /// Statements that recreate the case in the scratchpad.
        SCRIPT
    }

    static Exhibit note(String sentence) {
        return new Exhibit(Kind.NOTE, "", sentence, List.of(), List.of(), List.of());
    }

    static Exhibit listing(String title, String text) {
        return new Exhibit(
                Kind.LISTING, title, HumanFormat.truncate(text, LISTING_MAX), List.of(), List.of(), List.of());
    }

    static Exhibit script(String sql) {
        return new Exhibit(Kind.SCRIPT, SCRIPT, sql, List.of(), List.of(), List.of());
    }

    /// Of too many rows, it keeps the marked ones first.
    static Exhibit table(String title, List<String> columns, List<List<Value>> rows, List<String> marks) {
        List<Integer> kept = IntStream.range(0, rows.size())
                .boxed()
                .sorted(Comparator.comparing(at -> marks.get(at).isEmpty()))
                .limit(ROWS_MAX)
                .sorted()
                .toList();
        List<List<String>> shown = kept.stream()
                .map(index -> rows.get(index).stream()
                        .map(cell -> HumanFormat.truncate(cell.shown(), CELL_MAX))
                        .toList())
                .toList();
        String omission = kept.size() == rows.size() ? "" : "Showing " + ROWS_MAX + " of " + rows.size() + " rows.";
        List<String> remarks = kept.stream().map(marks::get).toList();
        return new Exhibit(Kind.TABLE, title, omission, columns, shown, remarks);
    }

    /// The evidence of a judgement from [SqlGrader].
    public static List<Exhibit> of(Judgement judgement) {
        return judgement.evidence(SqlEvidence.class).map(SqlEvidence::exhibits).orElse(List.of());
    }

    /// A table as aligned lines, or else the text.
    public String plain() {
        if (kind != Kind.TABLE) {
            return text;
        }
        if (rows.isEmpty()) {
            return "no rows";
        }
        var lines = new ArrayList<>(List.of(columns));
        lines.addAll(rows);
        String format = IntStream.range(0, columns.size())
                .map(at -> lines.stream().mapToInt(it -> it.get(at).length()).reduce(1, Math::max))
                .mapToObj(width -> "%-" + width + "s")
                .collect(Collectors.joining("  "));
        var out = new StringBuilder();
        for (int line = 0; line < lines.size(); line++) {
            String mark = line == 0 || marks.get(line - 1).isEmpty() ? "" : "  ← " + marks.get(line - 1);
            out.append(String.format(format, lines.get(line).toArray()).stripTrailing() + mark + "\n");
        }
        return (out + text).stripTrailing();
    }
}
