package onsite.coach.mock;

import java.util.Optional;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.exercise.interview.Grade;

/// What hints mean for a grade, in every kind of round.
final class Hints {

    /// More than this many rule out a yes.
    static final int MOST = 2;

    private Hints() {}

    /// Such as `one hint`.
    static String words(int hints) {
        return switch (hints) {
            case 0 -> "no hints";
            case 1 -> "one hint";
            case 2 -> "two hints";
            default -> hints + " hints";
        };
    }

    static Fact fact(int hints) {
        return new Fact("Hints", hints == 0 ? "None" : String.valueOf(hints), "");
    }

    static Optional<Ceiling> ceiling(int hints) {
        return hints == 0
                ? Optional.empty()
                : Optional.of(new Ceiling(hints > MOST ? Grade.NO : Grade.YES, "You got " + words(hints) + "."));
    }
}
