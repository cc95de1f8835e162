package onsite.app.study.imports;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.text.SizeLimit;
import onsite.app.study.historyimport.ImportedVerdicts;
import onsite.app.study.importpreview.ImportPreview;
import onsite.app.study.importpreview.ImportQuestion;

/// The page for imports.
///
/// @param note what was left out of a spreadsheet; may be empty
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

    /// The text of one of the candidate's lists, which the page previews as soon as it opens.
    public record Prefilled(String list) implements Outcome {}

    public record Refused(String complaint) implements Outcome {}

    public record Previewed(ImportPreview preview) implements Outcome {}

    /// Applications have a preview of their own.
    public record Applications(String table) implements Outcome {}

    /// @param next the address of the page to go on with
    public record Added(List<String> sentences, String next, String label) implements Outcome {}

    public record Merged(ImportReport report) implements Outcome {}

    public List<ImportQuestion> open() {
        return questions.stream()
                .filter(question -> question.answer().isEmpty())
                .toList();
    }

    public List<ImportQuestion> answered() {
        return questions.stream()
                .filter(question -> question.answer().isPresent())
                .toList();
    }
}
