package onsite.app.interview.friend;

import io.javalin.http.Context;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockSessionService;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;

/// Access control for rounds with a friend: who gets in, and in which role. All state is in the database, so any server
/// can handle any request.
record SharedRoundAccess(MockContext mocks, RoomPresenceRegistry presence) {
    static final String COOKIE = "onsite-seat";

    AppContext app() {
        return mocks.app();
    }

    RoundInviteLinkStore links() {
        return new RoundInviteLinkStore(app().store());
    }

    CollaborativeText text(SessionId round, String name) {
        return new CollaborativeText(app().store(), round, name);
    }

    /// The candidate's sessions.
    MockUserContext candidate(RoundWithFriend shared) {
        return new MockUserContext(mocks, mocks.app().user(shared.link().candidate()), sessions(shared));
    }

    MockSessionService sessions(RoundWithFriend shared) {
        return mocks.sessions().of(shared.link().candidate());
    }

    /// Authorizes the host, who sent the link.
    RoundWithFriend ofHost(Context context) {
        return find(context)
                .filter(link -> link.host().equals(app().people().apply(context)))
                .map(link -> read(link, true))
                .orElseThrow(SharedRoundAccess::unknown);
    }

    /// Authorizes the friend who accepted the invitation.
    RoundWithFriend ofGuest(Context context) {
        RoundInviteLink link = open(context);
        if (!link.seats(secret(context))) {
            throw link.isTaken()
                    ? taken(link)
                    : Refusals.forbidden("You haven't joined yet", "Open the link, and press Start first.");
        }
        return read(link, false);
    }

    static String secret(Context context) {
        return Objects.requireNonNullElse(context.cookie(COOKIE), "");
    }

    /// The link in the URL, unless it was withdrawn or has expired.
    RoundInviteLink open(Context context) {
        return open(find(context).orElseThrow(SharedRoundAccess::unknown));
    }

    private RoundInviteLink open(RoundInviteLink link) {
        if (link.withdrawn()) {
            throw new RefusalException(RefusalReason.GONE, "This link was withdrawn", askAgain(link));
        }
        if (app().now().isAfter(link.isTaken() ? link.keptUntil() : link.invitesUntil())) {
            throw expired(link);
        }
        return link;
    }

    /// Reloads the round for the same participant.
    ///
    /// @throws RefusalException if a friend may no longer see it
    RoundWithFriend again(RoundWithFriend before) {
        RoundInviteLink link = links().find(before.id()).orElseThrow(SharedRoundAccess::unknown);
        return read(before.host() ? link : open(link), before.host());
    }

    RoundWithFriend read(RoundInviteLink link, boolean host) {
        Journal journal = app().store().journal(link.candidate());
        List<Event> events = new MockEventLog(journal).of(link.id());
        RoundState round = RoundState.of(events.isEmpty() ? unbegun(link) : events)
                .filter(each -> each.items().size() == 1)
                .orElseThrow(SharedRoundAccess::unknown);
        RoundExerciseState item = round.items().getFirst();
        return new RoundWithFriend(
                link,
                host,
                round,
                events.size(),
                item.sent()
                        .max(Comparator.comparingInt(RoundExerciseState.Sent::seq))
                        .flatMap(sent -> journal.history().find(sent.id())));
    }

    private static List<Event> unbegun(RoundInviteLink link) {
        try {
            return List.of(
                    new Event(link.id(), 0, RecordJson.read(link.plan(), RoundPlan.class), link.at()),
                    new Event(link.id(), 1, new MockEvent.Paused(OptionalInt.empty()), link.at()));
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    private Optional<RoundInviteLink> find(Context context) {
        return SessionId.of(context.pathParam("id")).flatMap(links()::find);
    }

    static RefusalException taken(RoundInviteLink link) {
        return Refusals.forbidden(
                "This seat is taken",
                "Somebody has already used this link. If that was you, open it in the same browser. " + askAgain(link));
    }

    static RefusalException expired(RoundInviteLink link) {
        return new RefusalException(RefusalReason.GONE, "This link has expired", askAgain(link));
    }

    private static String askAgain(RoundInviteLink link) {
        return "Ask " + link.hostName() + " for a new link.";
    }

    static RefusalException unknown() {
        return Refusals.notFound("No such round", "There's no interview at this address. Check the link.");
    }
}
