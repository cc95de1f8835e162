package onsite.app.mock;

import io.javalin.http.Context;
import java.util.function.Predicate;
import onsite.app.desk.House;
import onsite.app.desk.PerPerson;
import onsite.app.desk.Visit;
import onsite.app.store.Kind;
import onsite.app.store.SessionId;
import onsite.exercise.Language;

/// The services that all users share in mock interviews.
///
/// @param available whether code in a language can run here
public record Mocks(House house, PerPerson<Sessions> sessions, LiveRooms live, Predicate<Language> available) {

    /// Call once per candidate request.
    MockVisit visit(Context context) {
        return visit(house.visit(context));
    }

    /// For an interviewer's request: the context of the candidate who owns the link.
    MockVisit interviewer(Context context) {
        return SessionId.of(context.pathParam("id"))
                .flatMap(house.store()::owner)
                .map(candidate -> visit(house.visit(candidate)))
                .orElseGet(() -> visit(context));
    }

    private MockVisit visit(Visit visit) {
        Sessions own = sessions.of(visit);
        var coding = new CodingViews(house, visit, own, available);
        var rounds = new SessionViews(house, visit, own, live, coding);
        var stories = new StoryFit(house.interview(), visit.journal().entries(Kind.STORY));
        var debriefs = new RoundDebriefs(house, visit, own, rounds, coding, stories);
        return new MockVisit(
                visit,
                own,
                new SessionFind(own),
                new RoundDraws(house.interview(), visit, house.random()),
                coding,
                rounds,
                debriefs,
                new LoopViews(house.interview(), visit, own, live, debriefs));
    }
}
