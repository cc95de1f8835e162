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
import onsite.app.platform.roundformats.RoundFormat;
import onsite.app.platform.roundformats.RoundFormats;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.SubmissionEvent;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.web.HttpErrors;
import onsite.exercise.Language;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;
import onsite.exercise.interview.Rubric;

/// The services that all users share in mock interviews.
///
/// @param available whether code in a language can run here
public record MockContext(
        AppContext app,
        List<Feature> features,
        RoundFormats formats,
        PerPersonCache<MockSessionService> sessions,
        RoomPresenceRegistry live,
        DraftJudge drafts,
        Predicate<Language> available) {

    MockUserContext user(Context context) {
        return user(app.user(context));
    }

    /// A route's handler that builds the user context first.
    Handler withUser(BiConsumer<MockUserContext, Context> handler) {
        return context -> handler.accept(user(context), context);
    }

    /// For an interviewer's request: the context of the candidate who owns the link.
    MockUserContext interviewer(Context context) {
        return SessionId.of(context.pathParam("id"))
                .flatMap(app.store()::owner)
                .map(candidate -> user(app.user(candidate)))
                .orElseGet(() -> user(context));
    }

    MockUserContext user(UserContext user) {
        app.understanding().prepare();
        return new MockUserContext(this, user, sessions.of(user));
    }

    /// Stores the results and lines of a person's rounds, and the decisions of their finished loops.
    public void keepResults(PersonId person) {
        MockSessionService theirs = sessions.of(person);
        List<RoundState> rounds = theirs.all();
        rounds.forEach(theirs.results()::keep);
        for (InterviewLoopState loop : theirs.loops(Integer.MAX_VALUE)) {
            List<RoundState> ended =
                    theirs.rounds(loop).stream().filter(RoundState::ended).toList();
            if (ended.size() == loop.loop().rounds().size()) {
                new FinishedLoop(new MockUserContext(this, app.user(person), theirs), loop, ended).keep();
            }
        }
        rounds.stream().filter(round -> !round.plan().shared()).forEach(round -> keepLines(person, round));
    }

    /// Converts the conversations that nobody has opened since an upgrade or an import.
    private void keepLines(PersonId person, RoundState round) {
        var mock = new MockUserContext(this, app.user(person), sessions.of(person));
        for (RoundExerciseState item : round.items()) {
            var keeper = new TranscriptKeeper(mock, round, item);
            if (!keeper.hasSaved() && (round.ended() || item.index() <= round.item())) {
                keeper.lines();
            }
        }
    }

    public DebriefView debrief(UserContext user, RoundState round) {
        return RoundDebrief.of(user(user), round).debrief();
    }

    /// Rejects the request if no format has this id.
    RoundFormat format(String id) {
        return formats.named(id)
                .orElseThrow(() -> HttpErrors.unprocessable(
                        "No such round",
                        "There's no round called " + DisplaySanitizer.quoted(id) + ". Choose from: "
                                + String.join(", ", formats.ids()) + "."));
    }

    Optional<RoundOutline> outline(RoundType type) {
        return Optional.ofNullable(app.interview().frames().get(type));
    }

    List<RoundOutline.Stage> stages(RoundExerciseState item) {
        return outline(item.plan().type()).map(RoundOutline::stages).orElse(List.of());
    }

    Optional<Rubric> rubric(RoundState round) {
        return Optional.ofNullable(app.interview().rubrics().get(round.plan().type()));
    }

    /// Runs an action on a submission's verdict, and again once it's explained.
    void onVerdict(SubmissionId id, Runnable action) {
        app.submissions().listen(id, event -> {
            if (event.last() || event instanceof SubmissionEvent.Explaining) {
                action.run();
            }
        });
    }
}
