package onsite.exercise;

import java.util.Optional;

/// How hard an exercise is for a candidate who knows its topic.
public enum Difficulty implements KebabCaseEnum {
    EASY,
    MEDIUM,
    HARD;

    public static Optional<Difficulty> of(String id) {
        return KebabCaseEnum.of(Difficulty.class, id);
    }
}
