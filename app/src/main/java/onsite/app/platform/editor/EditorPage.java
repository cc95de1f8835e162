package onsite.app.platform.editor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.report.SubmissionHistoryView;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.PageLayout.Section;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;

/// An [EditorView], plus the data that's the same for every exercise type.
///
/// @param round the mock round that's asking for the exercise
/// @param panel present if the page is that round's room
/// @param last the latest run
/// @param beforeToday whether that was on an earlier day
/// @param history the latest submissions
/// @param lesson to read before it, or because they're `stuck`
/// @param comesBack a sentence about its next review; may be empty
public record EditorPage(
        EditorView editor,
        ExerciseInfo exercise,
        Optional<RoundState> round,
        Optional<RoundPanel> panel,
        Instant now,
        Optional<StoredSubmission> last,
        boolean beforeToday,
        List<SubmissionHistoryView.Row> history,
        Optional<Lesson> lesson,
        boolean stuck,
        String comesBack) {
    private static final int HISTORY = 20;

    /// Also warms up the judge for the language that the editor opens with.
    static void show(AppContext app, UserContext user, Context context, ExerciseInfo exercise, EditorView editor) {
        Language.ofAny(editor.code().language())
                .ifPresent(language -> app.submissions().prepare(editor.id(), language));
        var named = new SubmissionHistoryView.Named(editor.address(), exercise.name());
        Optional<StoredSubmission> last =
                user.journal().history().lastRun(editor.id()).filter(user.lock()::shows);
        Instant midnight = app.now()
                .atZone(user.practice().zone())
                .truncatedTo(ChronoUnit.DAYS)
                .toInstant();
        // Both read the same practice history, and any query in between would make a group's server check it again.
        LessonProgress lessons = user.lessons();
        String comesBack = user.comesBack(exercise.id());
        Optional<Lesson> afterFailures = lessons.afterFailures(exercise.id());
        Optional<RoundState> round = user.lock().round(editor.id());
        boolean isFromEarlierDay =
                last.filter(run -> run.at().isBefore(midnight)).isPresent();
        List<SubmissionHistoryView.Row> history =
                user.journal().history().newest(Optional.of(editor.id()), Optional.empty(), HISTORY).stream()
                        .map(stored -> SubmissionHistoryView.Row.of(stored, named, user.results(), user.problems()))
                        .toList();
        var lesson = afterFailures.or(() -> lessons.before(exercise.id()));
        var page = new EditorPage(
                editor,
                exercise,
                round,
                round.flatMap(it -> app.roundPanel(context, it.id().text(), exercise.id())),
                app.now(),
                last,
                isFromEarlierDay,
                history,
                round.isEmpty() ? lesson : Optional.empty(),
                afterFailures.isPresent(),
                comesBack);
        app.show(context, "platform/editor/editor", exercise.name(), Section.PRACTICE, page);
    }

    /// Whether older submissions may follow those in [#history].
    public boolean hasOlder() {
        return history.size() == HISTORY;
    }

    /// The configuration for `workbench.js`, as JSON that's safe inside a script element.
    public Html json() {
        ObjectNode json = JsonResponses.object()
                .put("id", editor.id().shortText())
                .put("address", editor.address())
                .put("language", editor.code().language())
                .put("submittedBeforeToday", beforeToday)
                .put("counted", editor.result().counted());
        round.ifPresent(mock -> json.put("round", mock.id().text()));
        last.ifPresent(run -> run.submission().files().forEach(json.putObject("submitted")::put));
        switch (editor.code().files()) {
            case EditorView.Files.One one -> one.names().forEach(json.putObject("names")::put);
            case EditorView.Files.Several several -> several.reserved().forEach(json.putArray("reserved")::add);
            case EditorView.Files.Project(String first, String tests) ->
                json.put("first", first).put("tests", tests).putArray("reserved");
        }
        return InitialEditorCode.script(json, editor.code().languages());
    }
}
