package onsite.app.mock;

import io.javalin.http.Context;
import onsite.app.rounds.LoopState;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.store.SessionId;
import onsite.app.web.Refusal;

/// Which session an address names, or a refusal that gives nothing away.
final class SessionFind {
    private final Sessions sessions;

    SessionFind(Sessions sessions) {
        this.sessions = sessions;
    }

    RoundState round(Context context) {
        return SessionId.of(context.pathParam("id")).flatMap(sessions::round).orElseThrow(SessionFind::unknown);
    }

    LoopState loop(Context context) {
        return SessionId.of(context.pathParam("id")).flatMap(sessions::loop).orElseThrow(SessionFind::unknown);
    }

    /// The loop behind an interviewer's link.
    LoopState behind(Context context) {
        return SessionId.of(context.pathParam("id")).flatMap(sessions::behind).orElseThrow(SessionFind::unknown);
    }

    /// The exercise that a form is about, while the round runs.
    static RoundItem item(RoundState round, int index) {
        if (round.ended()) {
            throw new Refusal(409, "The round is over", "You can't change a round after it's over.");
        }
        if (index < 0 || index >= round.items().size()) {
            throw new Refusal(
                    404, "No such exercise", "This round has " + round.items().size() + " exercises.");
        }
        return round.items().get(index);
    }

    private static Refusal unknown() {
        return new Refusal(404, "No such session", "There's no interview at this address. The Mock page lists yours.");
    }
}
