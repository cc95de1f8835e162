package onsite.app.interview.mock;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundKinds;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.SubmissionEvent;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.Refusals;
import onsite.exercise.Language;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// The services that all users share in mock interviews.
///
/// @param available whether code in a language can run here
public record MockContext(
        AppContext app,
        List<Feature> features,
        RoundKinds roundKinds,
        PerPersonCache<MockSessionService> sessions,

        DraftJudge drafts,
        Predicate<Language> available) {

    public MockUserContext user(Context context) {
        MockUserContext mock = user(app.user(context));
        new AssessmentCloser(mock).closeOverdue();
        return mock;
    }

    /// A route's handler that builds the user context first.
    public Handler withUser(BiConsumer<MockUserContext, Context> handler) {
        return context -> handler.accept(user(context), context);
    }

    public MockUserContext user(UserContext user) {
        app.understanding().prepare();
        return new MockUserContext(this, user, sessions.of(user));
    }

    /// Rejects the request if no kind has this id.
    public RoundKind kind(String id) {
        return roundKinds
                .named(id)
                .orElseThrow(() -> Refusals.invalid(
                        "No such round",
                        "There's no round called " + DisplaySanitizer.quoted(id) + ". Choose from: "
                                + String.join(", ", roundKinds.ids()) + "."));
    }

    public Optional<RoundOutline> outline(RoundType type) {
        return Optional.ofNullable(app.interview().frames().get(type));
    }

    public List<RoundOutline.Stage> stages(RoundState round, RoundExerciseState item) {
        if (item.plan().assessed()) {
            return List.of();
        }
        return outline(item.plan().type())
                .map(round.plan()::fit)
                .map(RoundOutline::stages)
                .orElse(List.of());
    }

    /// Runs an action on a submission's verdict, and again once it's explained.
    public void onVerdict(SubmissionId id, Runnable action) {
        app.submissions().listen(id, event -> {
            if (event.last() || event instanceof SubmissionEvent.Explaining) {
                action.run();
            }
        });
    }
}
