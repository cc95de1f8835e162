package onsite.app.interview.room;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Function;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.rounds.CandidateTestChecker;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.exercise.Problem;

/// Routes for the candidate's actions in a round, other than running code. Each is a form that works without
/// JavaScript, and appends an event.
public record RoundActionRoutes(MockContext mocks) implements Routes {
    static final String PATH = "/interview/session/{id}/";
    private static final int TESTS_MAX = 10;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(PATH + "stage", onItem(this::stage));
        routes.post(PATH + "item", onItem(request -> new MockEvent.Moved(request.index())));
        new CandidateMessageRoutes(mocks).addTo(routes);
        routes.post(PATH + "test", onItem(this::test));
        new AnswerDraftRoutes(mocks).addTo(routes);
        routes.post(PATH + "pause", onClock(new MockEvent.Paused(OptionalInt.empty())));
        routes.post(PATH + "resume", onClock(new MockEvent.Resumed(OptionalInt.empty())));
        routes.post(
                PATH + "end",
                mocks.withUser((mock, context) ->
                        context.redirect(RoundRunner.end(mock, mock.round(context), context), HttpStatus.SEE_OTHER)));
        routes.post(
                PATH + "extra",
                RepeatedForms.once(onRound((context, round) -> new ExtraProblem(mocks.user(context), round).draw())));
    }

    private Handler onItem(Function<RoundExerciseRequest, MockEvent> event) {
        return RoundExerciseRequest.form(mocks, request -> request.add(event.apply(request)));
    }

    private Handler onRound(BiFunction<Context, RoundState, Optional<MockEvent>> event) {
        return context -> {
            MockUserContext mock = mocks.user(context);
            RoundState round = mock.round(context);
            event.apply(context, round).ifPresent(it -> mock.sessions().add(round, it));
            context.redirect(round.address(), HttpStatus.SEE_OTHER);
        };
    }

    /// After the end, this stores nothing.
    private Handler onClock(MockEvent event) {
        return onRound((_, round) -> {
            if (round.plan().isAssessment()) {
                throw Refusals.conflict("One clock", "You can't pause or reopen an online assessment.");
            }
            if (event instanceof MockEvent.Paused
                    && round.current()
                            .filter(RoundExerciseState::isOpenOnOwnPage)
                            .isPresent()) {
                throw Refusals.conflict("No pause", "You can't pause this exercise once it has begun.");
            }
            return round.ended() ? Optional.empty() : Optional.of(event);
        });
    }

    private MockEvent stage(RoundExerciseRequest request) {
        int next = request.item().stage() + 1;
        if (next >= mocks.stages(request.round(), request.item()).size()) {
            throw Refusals.conflict("Last stage", "There is no stage after this one.");
        }
        return new MockEvent.Stage(request.index(), next);
    }

    private MockEvent test(RoundExerciseRequest request) {
        Problem problem = request.problem();
        if (request.item().tests().size() >= TESTS_MAX) {
            throw Refusals.conflict("Too many tests", "You can add up to " + TESTS_MAX + " tests.");
        }
        String text = MockFormFields.required(request.context(), "input", "an input");
        String expected = MockFormFields.required(request.context(), "expected", "the answer you expect");
        String input = mocks.app().inputCheck().inputs(problem, text, 1).getFirst();
        String trace = MockFormFields.text(request.context(), "trace");
        if (!trace.isEmpty() && !CandidateTestChecker.isTrace(trace)) {
            throw Refusals.invalid(
                    "Trace too short",
                    "Go through your code on this input, and write down your variables at each step.");
        }
        return new MockEvent.Test(request.index(), input, expected, trace);
    }
}
