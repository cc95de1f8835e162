package onsite.app.store;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A member's permissions in a group. Each role includes the ones before it. No role can read another person's journal.
public enum Role {
    MEMBER,
    TEACHER,
    ADMINISTRATOR;

    public static Optional<Role> of(String word) {
        return Stream.of(values()).filter(role -> role.word().equals(word)).findFirst();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }
}
