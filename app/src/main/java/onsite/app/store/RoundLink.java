package onsite.app.store;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;

/// Lets one friend into one round.
///
/// @param id also that of the round in the candidate's journal, once it has begun
/// @param candidate the host, or a guest without an account if the host interviews
/// @param plan the JSON of the round's first event
/// @param seat the hash of the friend's secret; empty until somebody presses Start
/// @param language the name of the [SharedText] that both see
public record RoundLink(
        SessionId id,
        Person host,
        Person candidate,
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

    /// Whether the seat is taken by whoever has this secret.
    public boolean seats(String secret) {
        return MessageDigest.isEqual(
                seat.getBytes(StandardCharsets.UTF_8), hash(secret).getBytes(StandardCharsets.UTF_8));
    }

    /// Until then, a friend can take the seat.
    public Instant invitesUntil() {
        return at.plus(INVITES);
    }

    /// Until then, people can type and run code. A round may begin in the link's last minute.
    public Instant worksUntil() {
        return invitesUntil().plus(INVITES);
    }

    /// Until then, the friend can read the debrief.
    public Instant keptUntil() {
        return at.plus(KEPT);
    }

    static String hash(String secret) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
