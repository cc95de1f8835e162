package onsite.app.mock;

import io.javalin.http.Context;
import onsite.app.rounds.LoopState;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.store.SessionId;
import onsite.app.web.HttpErrorException;

/// Resolves the session id in a URL, or throws a 404 that reveals nothing.
final class SessionLookup {
    private final MockSessionService sessions;

    SessionLookup(MockSessionService sessions) {
        this.sessions = sessions;
    }

    RoundState round(Context context) {
        return SessionId.of(context.pathParam("id")).flatMap(sessions::round).orElseThrow(SessionLookup::unknown);
    }

    LoopState loop(Context context) {
        return SessionId.of(context.pathParam("id")).flatMap(sessions::loop).orElseThrow(SessionLookup::unknown);
    }

    /// The loop that an interviewer's link points to.
    LoopState behind(Context context) {
        return SessionId.of(context.pathParam("id")).flatMap(sessions::behind).orElseThrow(SessionLookup::unknown);
    }

    /// The item that a form refers to. Rejects the request if the round is over.
    static RoundItem item(RoundState round, int index) {
        if (round.ended()) {
            throw new HttpErrorException(409, "The round is over", "You can't change a round after it's over.");
        }
        if (index < 0 || index >= round.items().size()) {
            throw new HttpErrorException(
                    404, "No such exercise", "This round has " + round.items().size() + " exercises.");
        }
        return round.items().get(index);
    }

    private static HttpErrorException unknown() {
        return new HttpErrorException(
                404, "No such session", "There's no interview at this address. The Mock page lists yours.");
    }
}
