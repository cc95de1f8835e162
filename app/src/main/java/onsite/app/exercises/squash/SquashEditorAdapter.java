package onsite.app.exercises.squash;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.editor.EditorRequest;
import onsite.app.platform.editor.EditorView;
import onsite.app.platform.editor.StageHints;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.codebase.squash.BugSquash;
import onsite.exercise.Language;

/// Adapts bug squashes to the shared editor.
final class SquashEditorAdapter implements EditorAdapter<BugSquash> {
    private static final Html ADVICE = Markdown.render(
            "Reproduce the bug first: write a test in `tests.txt` that fails. When you submit, hidden tests check the report and all the rules.");

    private static Html part(EditorRequest<BugSquash> request, String name) {
        return request.part("exercises/squash/" + name, new SquashView(request.exercise()));
    }

    @Override
    public Html statement(EditorRequest<BugSquash> request) {
        return part(request, "statement");
    }

    @Override
    public Html solution(EditorRequest<BugSquash> request) {
        return part(request, "solution");
    }

    @Override
    public Optional<String> starter(BugSquash squash, int stage, Language language) {
        return Optional.of(InitialEditorCode.join(squash.starter()));
    }

    @Override
    public EditorView.Files files(BugSquash squash, int stage) {
        return new EditorView.Files.Project(new SquashView(squash).firstFile(), BugSquash.TESTS);
    }

    @Override
    public Optional<StageHints> guidance(BugSquash squash, int stage) {
        return Optional.of(StageHints.numbered(0, List.of(), squash.about().hints()));
    }

    @Override
    public Report report(BugSquash squash, GradedSubmission graded) {
        return new SquashReport(graded.judgement(), graded.counts()).build();
    }

    @Override
    public Html advice(EditorRequest<BugSquash> request) {
        return ADVICE;
    }

    @Override
    public List<EditorView.Tab> tabs(EditorRequest<BugSquash> request) {
        return List.of(
                new EditorView.Tab("input", "Your input", part(request, "input"), false),
                EditorView.changesTab(request.app(), request.code()));
    }
}
