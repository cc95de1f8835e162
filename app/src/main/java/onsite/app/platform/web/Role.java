package onsite.app.platform.web;

import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// A member's permissions in a group. Each role includes the ones before it. No role can read another person's journal.
public enum Role implements KebabCaseEnum {
    MEMBER,
    TEACHER,
    ADMINISTRATOR;

    public static Optional<Role> of(String word) {
        return KebabCaseEnum.of(Role.class, word);
    }

    public boolean includes(Role other) {
        return compareTo(other) >= 0;
    }
}
