package onsite.app.squash;

import java.util.List;
import java.util.Optional;
import onsite.app.editor.Changes;
import onsite.app.editor.CodeTask;
import onsite.app.editor.EditorRequest;
import onsite.app.editor.EditorView;
import onsite.app.editor.Guidance;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.EditorCode;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.codebase.squash.Squash;
import onsite.exercise.Language;

/// Adapts bug squashes to the shared editor.
final class SquashTask implements CodeTask<Squash> {
    private static final Html ADVICE = Markdown.render(
            "Reproduce the bug first: write a test in `tests.txt` that fails. When you submit, hidden tests check the report and all the rules.");

    private static Html part(EditorRequest<Squash> request, String name) {
        return request.part("squash/" + name, new SquashView(request.exercise()));
    }

    @Override
    public Html statement(EditorRequest<Squash> request) {
        return part(request, "statement");
    }

    @Override
    public Html solution(EditorRequest<Squash> request) {
        return part(request, "solution");
    }

    @Override
    public Optional<String> starter(Squash squash, int stage, Language language) {
        return Optional.of(EditorCode.join(squash.starter()));
    }

    @Override
    public EditorView.Files files(Squash squash, int stage) {
        return new EditorView.Files.Project(new SquashView(squash).firstFile(), Squash.TESTS);
    }

    @Override
    public Optional<Guidance> guidance(Squash squash, int stage) {
        return Optional.of(new Guidance(List.of(), Guidance.numbered(0, squash.about().hints())));
    }

    @Override
    public Html report(EditorRequest<Squash> request, StoredSubmission stored) {
        return request.part("squash/report", SquashReport.of(stored, request.isAwaited(stored), request::next));
    }

    @Override
    public Html advice(EditorRequest<Squash> request) {
        return ADVICE;
    }

    @Override
    public List<EditorView.Tab> tabs(EditorRequest<Squash> request) {
        return List.of(
                new EditorView.Tab("input", "Your input", part(request, "input"), false),
                Changes.tab(request.house(), request.code()));
    }
}
