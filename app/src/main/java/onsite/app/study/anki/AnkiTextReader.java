package onsite.app.study.anki;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.text.Csv;
import onsite.app.platform.text.TableReader;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.app.study.importpreview.SideBySide;

/// Reads Anki's "Notes in Plain Text" and "Cards in Plain Text", and tables that people type.
///
/// @see <a href="https://docs.ankiweb.net/importing/text-files.html">Anki's manual, Text Files</a>
final class AnkiTextReader {
    static final Pattern HEADER =
            Pattern.compile("(?i)#(separator|html|tags|columns|notetype|deck|(?:guid|notetype|deck|tags) column):(.*)");
    private static final Pattern HTML = Pattern.compile("(?i)</[a-z]+>|<(br|hr|img)\\b[^<>]*>|&(nbsp|amp|lt|gt);");
    /// Unlike a comment, `#include` or `# of cores` has an answer beside it.
    private static final Pattern CARD_WITH_HASH = Pattern.compile("#.*\\t\\s*\\S.*|#\\S.*[,;|]\\s*[^,;|\\s].*");

    private static final Map<String, Character> SEPARATORS =
            Map.of("tab", '\t', "comma", ',', "semicolon", ';', "space", ' ', "pipe", '|', "colon", ':');

    /// Protects no-break spaces, which indent code, from the table reader.
    private static final char KEPT_SPACE = '\u2007';

    private static final int HEADER_ROWS = 10;
    private static final int PIECE_CHARACTERS = 1_000_000;
    private static final Pattern INDENT = Pattern.compile("(?m)^[ \\t]+");

    private final Map<String, String> headers = new HashMap<>();
    private final String body;

    AnkiTextReader(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        for (int i = 0; i < lines.size() && lines.get(i).startsWith("#"); i++) {
            Matcher header = HEADER.matcher(lines.get(i));
            if (header.matches()) {
                headers.put(header.group(1).toLowerCase(Locale.ROOT), header.group(2));
            } else if (headers.isEmpty() && CARD_WITH_HASH.matcher(lines.get(i)).matches()) {
                break;
            }
            lines.set(i, ""); // keeps the numbers of the others
        }
        this.body = String.join("\n", lines).replace('\u00a0', KEPT_SPACE);
    }

    /// Whether one of a text's first lines names the columns of cards. A Markdown table with links to problems is a
    /// tracker, even if its columns are called Question and Answer.
    static boolean namesCardColumns(String start) {
        return start.lines()
                .limit(HEADER_ROWS)
                .filter(line -> !line.contains("|") || !start.contains("/problems/"))
                .anyMatch(line -> CardColumns.areNames(List.of(line.split("[\\t,;|]", -1))));
    }

    /// Reads a file that Onsite wrote, a piece at a time. All its fields are quoted, so a row ends where quotes pair
    /// up.
    static void readOwnExport(Reader in, Consumer<ImportedNote> notes) throws IOException {
        var piece = new StringBuilder();
        boolean quoted = false;
        for (int next = in.read(); next >= 0; next = in.read()) {
            piece.append((char) next);
            quoted ^= next == '"';
            if (next == '\n' && !quoted && piece.length() > PIECE_CHARACTERS) {
                var _ = new AnkiTextReader(piece.toString()).read(new ImportAnswers(Map.of()), notes);
                piece = new StringBuilder(AnkiImport.OWN_HEADER);
            } else if (piece.length() > AnkiImport.TEXT.bytes()) {
                throw new AnkiImport.Refused(AnkiImport.TEXT.refusal("A row of this file"));
            }
        }
        var _ = new AnkiTextReader(piece.toString()).read(new ImportAnswers(Map.of()), notes);
    }

    /// Spreadsheets pad header lines with separators.
    private String header(String name) {
        return headers.getOrDefault(name, "").replaceAll("\\W", "").toLowerCase(Locale.ROOT);
    }

    private char separator() {
        String literal = headers.getOrDefault("separator", "");
        if (!literal.isEmpty() && !literal.startsWith("\"")) {
            return SEPARATORS.getOrDefault(header("separator"), literal.charAt(0));
        }
        if (Csv.rows(body, '\t').stream().limit(1).anyMatch(AnkiTextReader::isSplit)) {
            return '\t';
        }
        // The others also occur in text, so take the one that splits the most rows.
        char best = '\t';
        long most = 0;
        for (char separator : List.of('\t', '|', ';', ',')) {
            long split = Csv.rows(body, separator).stream()
                    .filter(AnkiTextReader::isSplit)
                    .count();
            if (split > most) {
                best = separator;
                most = split;
            }
        }
        return best;
    }

    private static boolean isSplit(Csv.Row row) {
        return row.cells().size() > 1;
    }

    private List<Csv.Row> withWholeAnswers(List<Csv.Row> rows) {
        List<String> lines = body.lines().toList();
        List<Csv.Row> whole = new ArrayList<>();
        int next = 0;
        while (next < rows.size()) {
            Csv.Row row = rows.get(next++);
            var lastCell =
                    new StringBuilder(row.cells().isEmpty() ? "" : row.cells().getLast());
            while (isSplit(row) && next < rows.size() && continuesAnswer(rows.get(next))) {
                lastCell.append('\n').append(lines.get(rows.get(next++).line() - 1));
            }
            List<String> cells = new ArrayList<>(row.cells());
            if (isSplit(row)) {
                cells.set(cells.size() - 1, lastCell.toString());
            }
            whole.add(new Csv.Row(row.line(), cells, row.open()));
        }
        return whole;
    }

    /// A line with a question or a cloze is a card of its own, even if it lacks an answer.
    private static boolean continuesAnswer(Csv.Row row) {
        if (row.open() || row.cells().size() != 1) {
            return false;
        }
        String text = row.cells().getFirst();
        return !text.contains("?")
                && !text.contains("\n")
                && new Cloze(text).numbers().isEmpty();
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

    /// Anki's own files are exact. One that somebody typed may name its columns, and have answers of several lines.
    ///
    /// @return its first rows
    /// @throws AnkiImport.Refused if a quote never closes
    SideBySide read(ImportAnswers answers, Consumer<ImportedNote> notes) {
        char separator = separator();
        List<Csv.Row> all = Csv.rows(body, separator);
        int names = IntStream.range(0, headers.isEmpty() ? Math.min(all.size(), HEADER_ROWS) : 0)
                .filter(i -> CardColumns.areNames(all.get(i).cells()))
                .findFirst()
                .orElse(-1);
        for (Csv.Row title : all.subList(0, Math.max(names, 0))) {
            notes.accept(ImportedNote.skipped(html(String.join(" ", title.cells())), "it's above the column names"));
        }
        List<Csv.Row> cards = all.stream()
                .skip(names + 1L)
                .filter(row -> separator != '|' || !String.join("", row.cells()).matches(":?--[-:]*"))
                .toList();
        List<Csv.Row> rows = headers.isEmpty() && separator == '\t' ? withWholeAnswers(cards) : cards;
        List<Integer> reserved =
                Stream.of("guid", "notetype", "deck", "tags").map(this::column).toList();
        var columns = new CardColumns(
                names < 0 ? List.of() : all.get(names).cells(), TableReader.mostCells(rows), reserved, answers);
        readRows(rows, columns, notes);
        return columns.over(rows);
    }

    private void readRows(List<Csv.Row> rows, CardColumns columns, Consumer<ImportedNote> notes) {
        boolean isHtml = headers.containsKey("html")
                ? header("html").equals("true")
                : HTML.matcher(body).find();
        UnaryOperator<String> asHtml = cell -> (isHtml ? cell : html(cell)).replace(KEPT_SPACE, '\u00a0');
        for (Csv.Row row : rows) {
            if (row.open()) {
                throw new AnkiImport.Refused(
                        "A quote opens in line " + row.line() + " and never closes. Close it, or remove it.");
            }
            String front = joined(columns.question(row).map(asHtml));
            List<String> fields = columns.answer(row).map(asHtml).toList();
            String type = (cell(row, "notetype") + header("notetype")).toLowerCase(Locale.ROOT);
            // In "Basic (optional reversed card)", the third field is a switch.
            boolean isOptional = type.contains("optional");
            String back = joined(fields.stream().limit(isOptional ? 1 : fields.size()));
            String deck = column("deck") >= 0 ? cell(row, "deck") : headers.getOrDefault("deck", "");
            var note = new ImportedNote(cell(row, "guid"), 0, deck, front, back);
            if (type.equals("onsite")) {
                notes.accept(note);
            } else {
                splitClozes(note, notes);
            }
            if (type.contains("reversed")
                    && !(isOptional && joined(fields.stream().skip(1)).isEmpty())) {
                notes.accept(new ImportedNote(cell(row, "guid"), 1, deck, back, front));
            }
        }
    }

    /// Makes one card for each cloze number, or a single one if there are no deletions.
    private static void splitClozes(ImportedNote note, Consumer<ImportedNote> cards) {
        var cloze = new Cloze(note.front());
        if (cloze.numbers().isEmpty()) {
            cards.accept(note);
        }
        for (int number : cloze.numbers()) {
            String back = cloze.side(number, false) + "<p>" + note.back();
            cards.accept(new ImportedNote(note.guid(), number - 1, note.deck(), cloze.side(number, true), back));
        }
    }

    private static String joined(Stream<String> fields) {
        List<String> filled = fields.filter(field -> !field.isBlank()).toList();
        return filled.size() < 2 ? String.join("", filled) : "<p>" + String.join("<p>", filled);
    }

    private static String html(String text) {
        String indented = INDENT.matcher(text)
                .replaceAll(indent -> indent.group().replace("\t", "    ").replace(' ', KEPT_SPACE));
        return indented.replace("&", "&amp;").replace("<", "&lt;").replace("\n", "<br>");
    }
}
