package onsite.app.platform.editor;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.rounds.TimedStages;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.text.RefusalReason;
import onsite.exercise.Language;
import onsite.exercise.Verdict;

/// Adapts an exercise type to the shared editor, which [EditorRoutes] serves. Stages are 1-based.
///
/// @param <E> the engine's model of one exercise
public interface EditorAdapter<E> {
    Html statement(EditorRequest<E> request);

    /// Only called once the solution is unlocked.
    Html solution(EditorRequest<E> request);

    /// The starter code if the previous stage left none in this language; empty to fall back to the previous
    /// stage's. Join several files with [InitialEditorCode#join].
    Optional<String> starter(E exercise, int stage, Language language);

    /// Each stage's title: the interviewer's prompt. A single stage needs none.
    default List<String> stages(E exercise) {
        return List.of("");
    }

    /// Empty unless the stages are meant to be done against the clock.
    default Optional<TimedStages> timing(E exercise) {
        return Optional.empty();
    }

    /// Prepares the previous stage's code for this one, such as by adding stubs.
    default String carriedForward(E exercise, int stage, Language language, String code) {
        return code;
    }

    default EditorView.Files files(E exercise, int stage) {
        return new EditorView.Files.One(Map.of());
    }

    /// Empty to leave out the Interview tab.
    default Optional<StageHints> guidance(E exercise, int stage) {
        return Optional.empty();
    }

    /// Override it if the wording depends on the language. Questions and hints must keep their numbers.
    default Optional<StageHints> guidance(E exercise, int stage, Language language) {
        return guidance(exercise, stage);
    }

    /// Describes the result of a run or a submission, for both the page and the terminal.
    default Report report(E exercise, GradedSubmission graded) {
        return Report.of(graded.judgement());
    }

    /// Renders the [#report] for the page. Only coding problems override it.
    default Html result(EditorRequest<E> request, StoredSubmission stored) {
        return request.part("platform/editor/result", ResultView.of(request, stored));
    }

    /// Shown in place of the evidence while the grader explains a verdict; empty if it never does.
    default String explaining(Verdict verdict) {
        return "";
    }

    /// The recommendation after the last stage.
    default Optional<Recommendation> next(EditorRequest<E> request) {
        return request.user().next(request.attempt().exercise());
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

    /// Whether a finished exercise resets to its starter code when it's due for review, or on today's list.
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
    default RefusalReason earlyHintRefusal() {
        return RefusalReason.CONFLICT;
    }

    /// The page that has to come before the editor, if there is one.
    default Optional<String> redirect(EditorRequest<E> request) {
        return Optional.empty();
    }
}
