package onsite.app.study.imports;

import static onsite.app.study.imports.ImportKind.APPLICATIONS;
import static onsite.app.study.imports.ImportKind.CARDS;
import static onsite.app.study.imports.ImportKind.DRAWING;
import static onsite.app.study.imports.ImportKind.EXPORT;
import static onsite.app.study.imports.ImportKind.HISTORY;
import static onsite.app.study.imports.ImportKind.LIST;
import static onsite.app.study.imports.ImportKind.QUESTION;
import static onsite.app.study.imports.ImportKind.RESUME;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.files.Documents;
import onsite.app.platform.files.FileText;
import onsite.app.platform.files.Spreadsheets;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.text.TextFileDecoder;
import onsite.app.study.anki.AnkiImport;
import onsite.app.study.historyimport.HistoryReader;
import onsite.app.study.historyimport.HistoryReader.Resemblance;
import onsite.systemdesign.imports.DrawingReader;

/// A file or pasted text that somebody brought, on the page or in a terminal.
///
/// @param in its bytes, or its text if it's a PDF, DOCX or XLSX file
/// @param name `-` for pasted text
record ImportInput(BufferedInputStream in, String name, boolean isDocument) {
    private static final int SAMPLE_BYTES = 1 << 16;
    private static final Pattern COMPANY_COLUMN =
            Pattern.compile("(?im)(^|[\\t,;|]) *\"?(company([ _]?name)?|employer)\"? *([\\t,;|]|$)");
    private static final Pattern RESUME_SECTION = Pattern.compile(
            "(?im)^[^\\w\\n]*+(?:\\w++ ){0,2}?(experience|employment|education|skills|projects)[^\\w\\r\\n]*+$");
    private static final Pattern EXAMPLE = Pattern.compile("(?im)^[^\\w\\n]*+(example|input|output|constraints)s?\\b");
    private static final Pattern TAG = Pattern.compile("</?\\w[^<>]{0,200}+>");
    private static final Pattern ASKS_AND_ANSWERS = Pattern.compile("\\?\"? *[,;|] *\\S");
    private static final int SENTENCE_WORDS_MIN = 6;

    /// @param sheet of an XLSX file; empty for the largest
    /// @param onConverted gets the text of a PDF, DOCX or XLSX file
    /// @throws BadInputException if such a file is damaged, or past a limit
    static ImportInput open(InputStream source, String name, String sheet, Consumer<FileText> onConverted)
            throws IOException {
        var in = new BufferedInputStream(source);
        if (!Documents.recognizes(in)) {
            return new ImportInput(Spreadsheets.asText(in, name, sheet, onConverted), name, false);
        }
        FileText document = Documents.readFrom(in);
        onConverted.accept(document);
        byte[] text = document.text().getBytes(StandardCharsets.UTF_8);
        return new ImportInput(new BufferedInputStream(new ByteArrayInputStream(text)), name, true);
    }

    /// Consumes the input.
    ///
    /// @param subject how a refusal refers to it
    String text(SizeLimit limit, String subject) throws IOException {
        return limit.readText(in).orElseThrow(() -> new BadInputException(limit.refusal(subject)));
    }

    /// The kinds that it may be. If there are several, the first is the one that a script gets. Doesn't consume it.
    ///
    /// @throws BadInputException if it's empty
    List<ImportKind> candidates(Supplier<HistoryReader> histories) throws IOException {
        in.mark(SAMPLE_BYTES);
        String start = TextFileDecoder.decode(in.readNBytes(SAMPLE_BYTES));
        in.reset();
        if (start.isEmpty()) {
            throw new BadInputException("This file is empty.");
        }
        if (AnkiImport.recognizes(in, "")) {
            return List.of(CARDS); // a package, or text with a header for cards
        }
        boolean isMarkup = start.strip().matches("(?s)[{<].*") || start.contains("\0");
        if (name.matches("(?i).*\\.(drawio|dio|excalidraw|mmd|mermaid)")
                || (isMarkup && DrawingReader.isDrawing(start))) {
            return List.of(DRAWING);
        }
        boolean hasTabs = AnkiImport.recognizes(in, name.replaceFirst("(?i)^-$|\\.tsv$", ".txt"));
        boolean isUnreadable = (start.isBlank() || start.contains("\0")) && !name.matches("(?i)-|.*\\.(txt|[ct]sv|md)");
        if (!hasTabs && (name.matches("(?i).*\\.json") || start.strip().startsWith("{") || isUnreadable)) {
            return List.of(EXPORT);
        }
        HistoryReader reader = histories.get();
        Resemblance resemblance = reader.resemblance(start);
        List<ImportKind> prose = kindsOfProse(start, resemblance == Resemblance.NONE && !hasTabs);
        if (!prose.isEmpty()) {
            return prose;
        }
        List<ImportKind> kinds = kindsOfTable(start, resemblance, hasTabs);
        if (!kinds.contains(HISTORY)) {
            return kinds;
        }
        List<ImportKind> problems = switch (reader.purpose(start)) {
            case SOLVED -> List.of(HISTORY);
            case TO_DO -> List.of(LIST);
            case UNCLEAR -> List.of(HISTORY, LIST);
            case NONE -> List.of(HISTORY, QUESTION);
        };
        return kinds.stream()
                .flatMap(kind -> kind == HISTORY ? problems.stream() : Stream.of(kind))
                .toList();
    }

    /// Empty if it looks like a table or a list.
    ///
    /// @param isNothingElse whether it has neither problems nor tabs
    private List<ImportKind> kindsOfProse(String start, boolean isNothingElse) {
        if (headings(RESUME_SECTION, start) > 1) {
            return List.of(RESUME);
        }
        if (headings(EXAMPLE, TAG.matcher(start).replaceAll("")) > 1) {
            return List.of(QUESTION);
        }
        if (!isNothingElse) {
            return List.of();
        }
        if (DrawingReader.isDrawing(start)) {
            return List.of(DRAWING);
        }
        List<String> lines = start.lines().filter(line -> !line.isBlank()).toList();
        if (2 * lines.stream().filter(ASKS_AND_ANSWERS.asPredicate()).count() > lines.size()) {
            return List.of(CARDS);
        }
        if (isDocument) {
            return List.of(RESUME, QUESTION);
        }
        return 2 * lines.stream().filter(ImportInput::isSentence).count() > lines.size()
                ? List.of(QUESTION)
                : List.of();
    }

    private static long headings(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(1).toLowerCase(Locale.ROOT))
                .distinct()
                .count();
    }

    private static boolean isSentence(String line) {
        return line.strip().matches("\\p{L}.*[.?:]") && line.split(" ", -1).length >= SENTENCE_WORDS_MIN;
    }

    private List<ImportKind> kindsOfTable(String start, Resemblance resemblance, boolean hasTabs) throws IOException {
        if (resemblance == Resemblance.APPLICATIONS) {
            return hasTabs ? List.of(APPLICATIONS, CARDS) : List.of(APPLICATIONS);
        }
        if (resemblance == Resemblance.NONE && COMPANY_COLUMN.matcher(start).find() && !hasTabs) {
            return List.of(APPLICATIONS);
        }
        if (!hasTabs || resemblance == Resemblance.CERTAIN) {
            return List.of(HISTORY);
        }
        if (resemblance == Resemblance.LIKELY || !AnkiImport.recognizes(in, name)) {
            return List.of(HISTORY, CARDS);
        }
        return resemblance == Resemblance.POSSIBLE ? List.of(CARDS, HISTORY) : List.of(CARDS);
    }
}
