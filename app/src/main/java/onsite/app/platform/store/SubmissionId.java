package onsite.app.platform.store;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A submission's id in URLs and in the log; sorts by time.
///
/// @param text 16 to 40 lowercase letters and digits
public record SubmissionId(@JsonValue String text) {
    private static final String DIGITS = "0123456789abcdefghjkmnpqrstvwxyz";

    /// Has letters that aren't in [#DIGITS], so no other id contains it.
    public static final String IMPORTED = "imported";

    public SubmissionId {
        if (!isId(text)) {
            throw new IllegalArgumentException("'" + text + "' is not a submission's id");
        }
    }

    /// Avoids a regex, because startup calls this twice for every practice attempt ever made.
    public static boolean isId(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < '0' || c > '9') && (c < 'a' || c > 'z')) {
                return false;
            }
        }
        return 16 <= text.length() && text.length() <= 40;
    }

    public static Optional<SubmissionId> of(String text) {
        return isId(text) ? Optional.of(new SubmissionId(text)) : Optional.empty();
    }

    /// A 48-bit timestamp and 80 random bits in base 32, like a ULID, so that ids from merged exports don't
    /// collide.
    public static SubmissionId next(Instant at, RandomGenerator random) {
        var text = new StringBuilder(26);
        long millis = at.toEpochMilli();
        for (int shift = 45; shift >= 0; shift -= 5) {
            text.append(DIGITS.charAt((int) (millis >>> shift) & 31));
        }
        for (int i = 0; i < 16; i++) {
            text.append(DIGITS.charAt(random.nextInt(32)));
        }
        return new SubmissionId(text.toString());
    }

    /// Whether the submission was written on another site.
    public boolean wasImported() {
        return text.endsWith(IMPORTED);
    }

    @Override
    public String toString() {
        return text;
    }
}
