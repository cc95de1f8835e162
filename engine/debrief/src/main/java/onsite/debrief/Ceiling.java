package onsite.debrief;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.interview.Grade;

/// The highest grade that a measurement allows. An assumed [Fact] never sets one. The components are part of the data
/// format.
///
/// @param reason a sentence, such as `None of your submissions was accepted.`
public record Ceiling(Grade grade, String reason) {

    /// Of equal ones, the first.
    public static Optional<Ceiling> lowest(Stream<Ceiling> ceilings) {
        return ceilings.min(Comparator.comparing(Ceiling::grade));
    }

    public boolean allows(Grade other) {
        return other.compareTo(grade) <= 0;
    }
}
