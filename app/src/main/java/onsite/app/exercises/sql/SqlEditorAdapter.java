package onsite.app.exercises.sql;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.sql.Exhibit;
import onsite.sql.SqlExercise;

/// Adapts SQL exercises to the shared editor. The tab for custom input is the scratchpad.
final class SqlEditorAdapter implements EditorAdapter<SqlExercise> {
    @Override
    public Html statement(EditorRequest<SqlExercise> request) {
        return request.part("exercises/sql/statement", request.exercise());
    }

    @Override
    public Html solution(EditorRequest<SqlExercise> request) {
        return request.part("exercises/sql/solution", request.exercise());
    }

    @Override
    public Optional<String> starter(SqlExercise exercise, int stage, Language language) {
        return Optional.of(exercise.starter());
    }

    @Override
    public Optional<StageHints> guidance(SqlExercise exercise, int stage) {
        return Optional.of(StageHints.numbered(0, List.of(), exercise.settings().hints()));
    }

    @Override
    public Report report(SqlExercise exercise, GradedSubmission graded) {
        Judgement judgement = graded.judgement();
        Verdict verdict = judgement.verdict();
        boolean scratch = graded.scope() instanceof TestScope.Custom;
        String label = switch (verdict) {
            case COMPILE_ERROR -> "Error";
            case TIME_LIMIT_EXCEEDED -> "Too Much Work";
            case ACCEPTED -> graded.counts() ? verdict.label() : scratch ? "Done" : "The example passed";
            default -> verdict.label();
        };
        boolean neutral = scratch && verdict == Verdict.ACCEPTED;
        VerdictBadge badge = neutral ? new VerdictBadge(label, "play", "v-wait") : VerdictBadge.of(verdict, label);
        if (judgement.cases().isEmpty()) {
            return new Report(verdict, label, badge, "", judgement.diagnostics(), List.of(Report.failure(judgement)));
        }
        String sentence = judgement.cases().getFirst().message();
        // Shrinking changes a wrong answer's sentence, so that belongs to the evidence.
        boolean wrong = verdict == Verdict.WRONG_ANSWER;
        List<ReportBlock> blocks =
                List.of(new ReportBlock.Paragraph(wrong ? sentence : ""), new ExhibitsFigure(Exhibit.of(judgement)));
        return new Report(verdict, label, badge, wrong ? "" : sentence, List.of(), blocks);
    }

    @Override
    public String explaining(Verdict verdict) {
        return "Finding the smallest case that fails…";
    }

    @Override
    public String counted() {
        return "cases";
    }

    @Override
    public List<EditorView.Tab> tabs(EditorRequest<SqlExercise> request) {
        return List.of(new EditorView.Tab(
                "input", "Scratchpad", request.part("exercises/sql/scratchpad", request.exercise()), false));
    }
}
