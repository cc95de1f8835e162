package onsite.app.group.people;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.web.Role;
import onsite.exercise.KebabCaseEnum;

/// The metadata of an invitation, reset link, session cookie or API token. The secret itself isn't stored.
///
/// @param n its id in lists
/// @param person its owner; for an invitation, the sender, or empty if they have left or it came from the command line
/// @param role the role that an invitation grants
/// @param note its creator's description
/// @param classrooms the numbers of the classes that an invitation is for
public record AuthToken(
        long n, Optional<PersonId> person, Role role, String note, Instant at, Instant expires, Set<Long> classrooms) {

    public AuthToken {
        classrooms = Set.copyOf(classrooms);
    }

    /// The same invitation, with the classes of another.
    AuthToken withClassesOf(AuthToken other) {
        Set<Long> both = new HashSet<>(classrooms);
        both.addAll(other.classrooms);
        return new AuthToken(n, person, role, note, at, expires, both);
    }

    public enum Kind implements KebabCaseEnum {
        INVITATION(14),
        /// Lets a member choose a new password.
        RESET(2),
        /// A session cookie.
        BROWSER(30),
        /// An API token, for scripts.
        TOKEN(365);

        private final int days;

        Kind(int days) {
            this.days = days;
        }

        public Duration life() {
            return Duration.ofDays(days);
        }
    }
}
