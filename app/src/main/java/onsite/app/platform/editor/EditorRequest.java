package onsite.app.platform.editor;

import io.javalin.http.Context;
import java.util.Objects;
import java.util.function.Supplier;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.rounds.TimedStages;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.exercise.Language;

/// One candidate's request for one stage of an exercise, in one language.
///
/// @param stage 1-based
/// @param solved whether a submission has ever passed the last stage
public record EditorRequest<E>(
        AppContext app,
        UserContext user,
        Context context,
        EditorAdapter<E> task,
        E exercise,
        StagedAttempt attempt,
        int stage,
        Language language,
        boolean solved) {

    /// Renders a template.
    public Html part(String template, Object view) {
        return app.templates().part(template, view);
    }

    /// Memoizes, per request, a view that several parts of the page share.
    public <T> T shared(Class<T> type, Supplier<T> build) {
        return Objects.requireNonNull(context.attributeOrCompute(type.getName(), _ -> build.get()));
    }

    /// What the exercise calls a stage, capitalized.
    public String stageNoun() {
        return task.timing(exercise).map(TimedStages::noun).orElse("Stage");
    }

    /// The code in the editor.
    public InitialEditorCode code() {
        return attempt.code(task, exercise, stage, language, app.installed().test(language));
    }

    /// The questions, hints and solution that the candidate has opened; in a mock round, since it began.
    public HintLog.Revealed revealed() {
        return new HintLog(user.journal()).of(HintLog.name(attempt.exercise()), attempt.helpSince());
    }
}
