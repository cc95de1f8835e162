package onsite.app.toy;

import java.util.List;
import java.util.Optional;
import onsite.app.editor.EditorAdapter;
import onsite.app.editor.EditorRequest;
import onsite.app.editor.StageHints;
import onsite.app.report.GradedSubmission;
import onsite.app.report.Report;
import onsite.app.report.ReportBlock;
import onsite.app.submissions.VerdictBadge;
import onsite.app.submissions.VerdictSummary;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.exercise.Judgement;
import onsite.exercise.Language;

/// Adapts toys to the shared editor.
final class ToyEditorAdapter implements EditorAdapter<Toy> {
    @Override
    public Html statement(EditorRequest<Toy> request) {
        return Markdown.render(request.exercise().about().statement());
    }

    @Override
    public Html solution(EditorRequest<Toy> request) {
        return Markdown.render("One line is enough: `print('hello')`.");
    }

    @Override
    public Optional<String> starter(Toy toy, int stage, Language language) {
        return Optional.of("# Be polite.");
    }

    @Override
    public Report report(Toy toy, GradedSubmission graded) {
        Judgement judgement = graded.judgement();
        List<String> greetings = List.of("Greetings", String.valueOf(judgement.testsPassed()), "1");
        var table = new ReportBlock.Table(
                "Your manners", List.of("More is better", "Yours", "Ours"), List.of(greetings), "");
        String summary = VerdictSummary.passed(judgement, "test");
        return Report.of(judgement, VerdictBadge.of(judgement), summary, List.of(Report.failure(judgement), table));
    }

    @Override
    public Optional<StageHints> guidance(Toy toy, int stage) {
        List<String> hints = toy.about().hints();
        return Optional.of(StageHints.numbered(0, List.of(), hints));
    }
}
