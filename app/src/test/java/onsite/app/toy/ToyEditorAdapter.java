package onsite.app.toy;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.report.VerdictSummary;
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
