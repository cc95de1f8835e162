package onsite.app.study.imports;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.text.SizeLimit;
import onsite.app.study.historyimport.ImportedVerdicts;
import onsite.app.study.importpreview.ImportPreview;
import onsite.app.study.importpreview.ImportQuestion;
import onsite.app.study.importpreview.SideBySide;

/// The page for imports.
///
/// @param note see [ImportRequest#note()]
/// @param limit for an export
/// @param earlier the imports that can be undone, newest first
/// @param undone those that can be erased, newest first
/// @param verdicts on the solutions of the newest import that has any
public record ImportView(
        Outcome outcome,
        List<ImportQuestion> questions,
        String note,
        SizeLimit limit,
        List<Earlier> earlier,
        List<Earlier> undone,
        Optional<ImportedVerdicts> verdicts) {
    public record Earlier(String id, String title, LocalDate day) {}

    /// What came of a request.
    public sealed interface Outcome {}

    public record Nothing() implements Outcome {}

    /// A list that comes from another page, which this one previews as soon as it opens.
    public record Prefilled(String name, String list) implements Outcome {}

    public record Refused(String complaint) implements Outcome {}

    public record Previewed(ImportPreview preview) implements Outcome {}

    /// Applications have a preview of their own.
    public record Applications(String table) implements Outcome {}

    /// @param design for the simulator
    public record Drawing(ImportPreview preview, String design) implements Outcome {}

    /// The text of a résumé, from which the next page picks lines.
    public record Resume(String text) implements Outcome {}

    public record Question(String text) implements Outcome {}

    /// @param next the address of the page to go on with
    public record Added(List<String> sentences, String next, String label) implements Outcome {}

    public record Merged(ImportReport report) implements Outcome {}

    public List<ImportQuestion> open() {
        return questions.stream()
                .filter(question -> question.answer().isEmpty())
                .toList();
    }

    public Optional<ImportPreview> preview() {
        if (outcome instanceof Drawing drawing) {
            return Optional.of(drawing.preview());
        }
        return outcome instanceof Previewed previewed ? Optional.of(previewed.preview()) : Optional.empty();
    }

    /// The answered questions about the kind of input, and its sheet.
    public List<ImportQuestion> basics() {
        return answered().filter(ImportView::isBasic).toList();
    }

    /// The other answered questions that have no place beside the original.
    public List<ImportQuestion> details() {
        SideBySide original = preview().map(ImportPreview::original).orElse(SideBySide.NONE);
        return answered()
                .filter(question -> !isBasic(question) && !original.shows(question.key()))
                .toList();
    }

    public Optional<ImportQuestion> question(String key) {
        return questions.stream().filter(question -> question.key().equals(key)).findFirst();
    }

    private static boolean isBasic(ImportQuestion question) {
        return Set.of(ImportKind.KEY, "sheet").contains(question.key());
    }

    private Stream<ImportQuestion> answered() {
        return questions.stream().filter(question -> question.answer().isPresent());
    }

    /// The id of the field for an answer.
    public static String fieldId(String key) {
        return "question-" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    }
}
