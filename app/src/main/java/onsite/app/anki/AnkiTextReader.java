package onsite.app.anki;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.text.Csv;

/// Reads Anki's "Notes in Plain Text" and "Cards in Plain Text". The first field is the question,
/// and the others are the answer.
///
/// @see <a href="https://docs.ankiweb.net/importing/text-files.html">Anki's manual, Text Files</a>
final class AnkiTextReader {
    static final Pattern HEADER =
            Pattern.compile("(?i)#(separator|html|tags|columns|notetype|deck|(?:guid|notetype|deck|tags) column):(.*)");
    private static final Pattern HTML = Pattern.compile("(?i)</[a-z]+>|<(br|hr|img)\\b[^<>]*>|&(nbsp|amp|lt|gt);");
    private static final Map<String, Character> SEPARATORS =
            Map.of("tab", '\t', "comma", ',', "semicolon", ';', "space", ' ', "pipe", '|', "colon", ':');

    private final Map<String, String> headers = new HashMap<>();
    private final String body;

    AnkiTextReader(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        for (int i = 0; i < lines.size() && lines.get(i).startsWith("#"); i++) {
            Matcher header = HEADER.matcher(lines.set(i, "")); // keeps the numbers of the others
            if (header.matches()) {
                headers.put(header.group(1).toLowerCase(Locale.ROOT), header.group(2));
            }
        }
        this.body = String.join("\n", lines);
    }

    /// Spreadsheets pad header lines with separators.
    private String header(String name) {
        return headers.getOrDefault(name, "").replaceAll("\\W", "").toLowerCase(Locale.ROOT);
    }

    private char separator() {
        String literal = headers.getOrDefault("separator", "");
        if (!literal.isEmpty()) {
            return SEPARATORS.getOrDefault(header("separator"), literal.charAt(0));
        }
        return Stream.of('\t', '|', ';', ',')
                .filter(each -> Csv.rows(body, each).stream()
                        .limit(1)
                        .anyMatch(row -> row.cells().size() > 1))
                .findFirst()
                .orElse('\t');
    }

    /// Zero-based index, or -1 if the file has no such column.
    private int column(String name) {
        String number = header(name + " column");
        return number.matches("[0-9]{1,4}") ? Integer.parseInt(number) - 1 : -1;
    }

    private String cell(Csv.Row row, String name) {
        int column = column(name);
        return column >= 0 && column < row.cells().size() ? row.cells().get(column) : "";
    }

    /// @throws AnkiImport.Refused if a quote never closes
    void read(Consumer<ImportedNote> notes) {
        boolean isHtml = headers.containsKey("html")
                ? header("html").equals("true")
                : HTML.matcher(body).find();
        List<Integer> others =
                Stream.of("guid", "notetype", "deck", "tags").map(this::column).toList();
        for (Csv.Row row : Csv.rows(body, separator())) {
            if (row.open()) {
                throw new AnkiImport.Refused(
                        "A quote opens in line " + row.line() + " and never closes. Close it, or remove it.");
            }
            List<String> fields = IntStream.range(0, row.cells().size())
                    .filter(i -> !others.contains(i))
                    .mapToObj(
                            i -> isHtml ? row.cells().get(i) : html(row.cells().get(i)))
                    .toList();
            String front = fields.isEmpty() ? "" : fields.getFirst();
            String type = (cell(row, "notetype") + header("notetype")).toLowerCase(Locale.ROOT);
            // In "Basic (optional reversed card)", the third field is a switch.
            boolean isOptional = type.contains("optional");
            String back = joined(fields.stream().skip(1).limit(isOptional ? 1 : fields.size()));
            notes.accept(new ImportedNote(cell(row, "guid"), 0, front, back));
            if (type.contains("reversed")
                    && !(isOptional && joined(fields.stream().skip(2)).isEmpty())) {
                notes.accept(new ImportedNote(cell(row, "guid"), 1, back, front));
            }
        }
    }

    static String joined(Stream<String> fields) {
        List<String> filled = fields.filter(field -> !field.isBlank()).toList();
        return filled.size() < 2 ? String.join("", filled) : "<p>" + String.join("<p>", filled);
    }

    private static String html(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\n", "<br>");
    }
}
