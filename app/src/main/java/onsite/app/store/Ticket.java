package onsite.app.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// What is known about a secret that lets its holder do something. The secret itself isn't stored.
///
/// @param n names it in lists
/// @param person whose it is; for an invitation, who sent it, and empty if the command line did
/// @param role what an invitation makes its holder
/// @param note what it's for, in the words of whoever made it
public record Ticket(long n, Optional<Person> person, Role role, String note, Instant at, Instant expires) {

    public enum Kind {
        INVITATION(14),
        /// Lets a member choose a new password.
        RESET(2),
        /// The cookie of a browser that is signed in.
        BROWSER(30),
        /// For scripts.
        TOKEN(365);

        private final int days;

        Kind(int days) {
            this.days = days;
        }

        public Duration life() {
            return Duration.ofDays(days);
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
