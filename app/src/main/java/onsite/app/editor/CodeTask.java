package onsite.app.editor;

import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.store.StoredSubmission;
import onsite.app.web.Html;
import onsite.exercise.Language;

/// Adapts an exercise type to the shared editor, which [CodePages] serves. Stages are 1-based.
///
/// @param <E> the engine's model of one exercise
public interface CodeTask<E> {
    Html statement(EditorRequest<E> request);

    /// Only called once the solution is unlocked.
    Html solution(EditorRequest<E> request);

    /// The starter code if the previous stage left none in this language; empty to fall back to the previous
    /// stage's. Join several files with [EditorCode#join].
    Optional<String> starter(E exercise, int stage, Language language);

    default int stages(E exercise) {
        return 1;
    }

    default EditorView.Files files(E exercise, int stage) {
        return new EditorView.Files.One(Map.of());
    }

    /// Empty to leave out the Interview tab.
    default Optional<StageGuidance> guidance(E exercise, int stage) {
        return Optional.empty();
    }

    /// Renders the result of a run or a submission. A custom template should use the layout
    /// `submissions/frame.jte`.
    default Html report(EditorRequest<E> request, StoredSubmission stored) {
        var view = request.user()
                .results()
                .view(
                        stored,
                        request.app().catalog().problem(stored.submission().exercise()));
        return new Html(request.app().templates().text("submissions/result", Map.of("result", view)));
    }

    /// Shown in place of the result until the first run.
    default Html advice(EditorRequest<E> request) {
        return Html.NONE;
    }

    /// The plural noun for the judge's progress, such as `tests` or `scenarios`.
    default String counted() {
        return "tests";
    }

    /// Whether the candidate can run the examples without submitting.
    default boolean runsSamples() {
        return true;
    }

    /// Extra controls beside Run and Submit.
    default Html controls(EditorRequest<E> request) {
        return Html.NONE;
    }

    /// Extra tabs beside the result.
    default List<EditorView.Tab> tabs(EditorRequest<E> request) {
        return List.of();
    }

    /// The names of the forms in the statement. Each posts to `ADDRESS/NAME`, which renders the editor again.
    default List<String> forms() {
        return List.of();
    }

    /// Whether a finished exercise resets to its starter code when it's due for review.
    default boolean restartsWhenDue() {
        return true;
    }

    /// Whether passing a stage unlocks that stage's solution, before the whole exercise is finished.
    default boolean opensSolutionsByStage() {
        return false;
    }

    /// The last segment of the route that reveals the solution. Override it only to keep a released route.
    default String revealPath() {
        return "solution";
    }

    /// The response to a hint that's requested out of order. Override it only to keep a released status.
    default HttpStatus earlyHintStatus() {
        return HttpStatus.CONFLICT;
    }
}
