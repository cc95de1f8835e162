package onsite.app.interview.friend;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.friend.RoomPresenceRegistry.Side;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.StoredSubmission;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;

/// The state of a round with a friend, from one participant's point of view.
///
/// @param host whether this participant sent the link
/// @param round paused at 0:00 until the interviewer starts the clock
/// @param events the round's event count; 0 until the interviewer starts the clock
/// @param run the latest code that either of them ran
public record RoundWithFriend(
        RoundInviteLink link, boolean host, RoundState round, int events, Optional<StoredSubmission> run) {
    public static final String HOST = "/together/";
    static final String GUEST = "/r/";
    static final String NOTES = "notes";
    static final String DRAWING = "drawing";

    /// Pages reload when the phase changes.
    enum Phase implements KebabCaseEnum {
        INVITED,
        READY,
        RUNNING,
        OVER,
        /// The link was withdrawn, or expired, before the round began.
        CALLED_OFF
    }

    SessionId id() {
        return link.id();
    }

    Side side() {
        return host == link.hostInterviews() ? Side.INTERVIEWER : Side.CANDIDATE;
    }

    boolean interviews() {
        return side() == Side.INTERVIEWER;
    }

    String address() {
        return (host ? HOST : GUEST) + id();
    }

    /// The other participant's name.
    String other() {
        return host ? link.guestName() : link.hostName();
    }

    String title() {
        return (interviews() ? "Interviewing " : "Interview with ") + other();
    }

    RoundExerciseState item() {
        return round.items().getFirst();
    }

    boolean isCoding() {
        return item().isProblem();
    }

    Phase phase(Instant now) {
        if (events > 0) {
            return round.ended() ? Phase.OVER : Phase.RUNNING;
        }
        if (link.withdrawn() || now.isAfter(link.isTaken() ? link.worksUntil() : link.invitesUntil())) {
            return Phase.CALLED_OFF;
        }
        return link.isTaken() ? Phase.READY : Phase.INVITED;
    }

    /// The names of the shared texts that this side may read and write.
    List<String> texts() {
        Stream<String> both = isCoding() ? Language.PROGRAMMING.stream().map(Language::id) : Stream.of(DRAWING);
        List<String> visible = new ArrayList<>();
        if (events > 0) {
            both.forEach(visible::add);
        }
        if (interviews()) {
            visible.add(NOTES);
        }
        return visible;
    }

    /// A version stamp that changes whenever the round's page would, ignoring typed text.
    String stamp() {
        return List.of(
                        events,
                        link.isTaken(),
                        link.withdrawn(),
                        link.language(),
                        link.notesShared(),
                        run.flatMap(StoredSubmission::judged)
                                .map(judged -> judged.explained() ? 2 : 1)
                                .orElse(0))
                .toString();
    }
}
