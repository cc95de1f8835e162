package onsite.app.interview.friend;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;

/// An invitation link that admits one friend to one round.
///
/// @param id also that of the round in the candidate's journal, once it has begun
/// @param candidate the host, or a guest without an account if the host interviews
/// @param plan the JSON of the round's first event
/// @param seat the hash of the friend's secret; empty until somebody presses Start
/// @param language the name of the [CollaborativeText] that both see
public record RoundInviteLink(
        SessionId id,
        PersonId host,
        PersonId candidate,
        String plan,
        String hostName,
        String guestName,
        String seat,
        String language,
        boolean notesShared,
        boolean withdrawn,
        Instant at) {
    private static final Duration INVITES = Duration.ofHours(24);
    static final Duration KEPT = INVITES.plusDays(30);

    public boolean hostInterviews() {
        return !host.equals(candidate);
    }

    public boolean isTaken() {
        return !seat.isEmpty();
    }

    /// Whether this secret belongs to the friend who joined.
    public boolean seats(String secret) {
        return MessageDigest.isEqual(
                seat.getBytes(StandardCharsets.UTF_8), ColumnCodecs.hash(secret).getBytes(StandardCharsets.UTF_8));
    }

    /// The deadline for a friend to join.
    public Instant invitesUntil() {
        return at.plus(INVITES);
    }

    /// The deadline for typing and running code. A round may begin in the link's last minute.
    public Instant worksUntil() {
        return invitesUntil().plus(INVITES);
    }

    /// The deadline for the friend to read the debrief.
    public Instant keptUntil() {
        return at.plus(KEPT);
    }
}
