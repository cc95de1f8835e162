package onsite.app.platform.editor;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.store.StoredSubmission;
import onsite.exercise.ExerciseId;
import onsite.exercise.Submission;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The hints that name the candidate's own mistake in a coding problem. One comes before the next prepared hint.
record MistakeHints(AppContext app, UserContext user, ExerciseId exercise) {
    private static final Logger log = LoggerFactory.getLogger(MistakeHints.class);

    /// Empty in a mock round, and for other types of exercise.
    static Optional<MistakeHints> of(EditorRequest<?> request) {
        StagedAttempt attempt = request.attempt();
        boolean applies =
                attempt.exercise().is(ExerciseId.PROBLEM) && attempt.round().isEmpty();
        return applies
                ? Optional.of(new MistakeHints(request.app(), request.user(), attempt.exercise()))
                : Optional.empty();
    }

    /// Those since the problem was last solved, in Markdown. Earlier ones were about other code.
    List<String> shown() {
        Instant solved = user.journal()
                .history()
                .lastAccepted(exercise, Optional.empty())
                .map(StoredSubmission::at)
                .orElse(Instant.MIN);
        return new HintLog(user.journal())
                .conversation(exercise).stream()
                        .filter(entry ->
                                entry.body().namesMistake() && entry.at().isAfter(solved))
                        .map(entry -> entry.body().prepared())
                        .toList();
    }

    /// Records a hint if the code behaves like a known mistake that hasn't been named yet.
    ///
    /// @return whether it did
    boolean give(Submission code) throws InterruptedException {
        List<String> mistakes;
        try {
            mistakes = app.sideTasks()
                    .runUnlessCrowded(
                            user.person(),
                            () -> app.submissions()
                                    .grader(user.person(), exercise)
                                    .mistakes(code))
                    .orElse(List.of());
        } catch (ExecutionException e) {
            log.debug("the code wasn't compared with known mistakes", e); // the prepared hints still work
            return false;
        }
        String hint = "Your code behaves like a solution that " + String.join("; or like one that ", mistakes) + ".";
        if (mistakes.isEmpty() || shown().contains(hint)) {
            return false;
        }
        new HintLog(user.journal())
                .record(exercise, TutorExchange.ofMistake(hint, !user.hasSolvedToday(exercise, app.now())), app.now());
        return true;
    }
}
