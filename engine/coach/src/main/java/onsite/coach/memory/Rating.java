package onsite.coach.memory;

import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;

/// How well something was remembered. Everything but [#AGAIN] is a success.
public enum Rating implements KebabCaseEnum {
    AGAIN(1),
    HARD(2),
    GOOD(3),
    EASY(4);

    private final int number;

    Rating(int number) {
        this.number = number;
    }

    /// The FSRS grade, 1 to 4.
    public int number() {
        return number;
    }

    public boolean recalled() {
        return this != AGAIN;
    }

    public static Optional<Rating> of(int number) {
        return Stream.of(values()).filter(rating -> rating.number == number).findFirst();
    }
}
