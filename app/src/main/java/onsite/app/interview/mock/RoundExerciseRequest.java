package onsite.app.interview.mock;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import java.util.function.Consumer;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.text.Refusals;
import onsite.exercise.Problem;
import onsite.exercise.interview.Question;
import onsite.interviewer.Brief;

/// A request that changes one exercise of a running round.
public record RoundExerciseRequest(Context context, MockUserContext mock, RoundState round, RoundExerciseState item) {

    /// Rejects the request if the round is over, or has no such exercise.
    public static RoundExerciseRequest of(Context context, MockUserContext mock, RoundState round, int index) {
        if (round.ended() || new AssessmentCloser(mock).isOverdue(round)) {
            throw Refusals.conflict("The round is over", "You can't change a round after it's over.");
        }
        return new RoundExerciseRequest(context, mock, round, item(round, index));
    }

    /// Rejects the request if the round has no such exercise.
    public static RoundExerciseState item(RoundState round, int index) {
        if (index < 0 || index >= round.items().size()) {
            throw Refusals.notFound(
                    "No such exercise", "This round has " + round.items().size() + " exercises.");
        }
        return round.items().get(index);
    }

    /// Handles a candidate's form with an `item` field, and returns to the round's page.
    public static Handler form(MockContext mocks, Consumer<RoundExerciseRequest> action) {
        return context -> {
            MockUserContext mock = mocks.user(context);
            RoundState round = mock.round(context);
            action.accept(of(context, mock, round, MockFormFields.number(context, "item")));
            context.redirect(round.address(), HttpStatus.SEE_OTHER);
        };
    }

    public int index() {
        return item.index();
    }

    public void add(MockEvent event) {
        mock.sessions().add(round, event);
    }

    /// The same request after the events that it has added.
    public RoundExerciseRequest reloaded() {
        RoundState now = mock.round(context);
        return new RoundExerciseRequest(context, mock, now, item(now, index()));
    }

    public Brief brief() {
        return mock.brief(round, item)
                .orElseThrow(() -> Refusals.conflict(
                        "Nothing prepared", "This exercise has no prepared answers or hints, or no longer exists."));
    }

    public Problem problem() {
        return mock.problem(item)
                .orElseThrow(() -> Refusals.conflict("No code", "This exercise has no code, or no longer exists."));
    }

    public Question question() {
        return mock.question(item)
                .orElseThrow(
                        () -> Refusals.conflict("No question", "This exercise isn't a question, or no longer exists."));
    }
}
