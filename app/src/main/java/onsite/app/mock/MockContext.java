package onsite.app.mock;

import io.javalin.http.Context;
import java.util.function.Predicate;
import onsite.app.context.AppContext;
import onsite.app.context.PerPersonCache;
import onsite.app.context.UserContext;
import onsite.app.store.EntryKind;
import onsite.app.store.SessionId;
import onsite.exercise.Language;

/// The services that all users share in mock interviews.
///
/// @param available whether code in a language can run here
public record MockContext(
        AppContext app, PerPersonCache<MockSessionService> sessions, LiveRooms live, Predicate<Language> available) {

    /// Call once per candidate request.
    MockUserContext user(Context context) {
        return user(app.user(context));
    }

    /// For an interviewer's request: the context of the candidate who owns the link.
    MockUserContext interviewer(Context context) {
        return SessionId.of(context.pathParam("id"))
                .flatMap(app.store()::owner)
                .map(candidate -> user(app.user(candidate)))
                .orElseGet(() -> user(context));
    }

    private MockUserContext user(UserContext user) {
        MockSessionService own = sessions.of(user);
        var coding = new CodingViewBuilder(app, user, own, available);
        var rounds = new SessionViewBuilder(app, user, own, live, coding);
        var stories = new StoryMatcher(app.interview(), user.journal().entries(EntryKind.STORY));
        var debriefs = new RoundDebriefBuilder(app, user, own, rounds, coding, stories);
        return new MockUserContext(
                user,
                own,
                new SessionLookup(own),
                new RoundExercisePicker(app.interview(), user, app.random()),
                coding,
                rounds,
                debriefs,
                new LoopViewBuilder(app.interview(), user, own, live, debriefs));
    }
}
