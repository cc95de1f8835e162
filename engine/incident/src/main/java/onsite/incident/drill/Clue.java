package onsite.incident.drill;

import java.util.Locale;
import java.util.Optional;

/// One way in which a signal shows.
///
/// @param text that one of the facts contains, in any case
/// @param of what the evidence has to be about, such as `orders`; empty for anything
/// @param query what a proof runs to get evidence of the kinds `sql` and `plan`
public record Clue(
        Evidence.Kind kind, String text, String of, int atLeast, int slowerThanMillis, Optional<String> query) {
    /// The fact that shows it.
    public Optional<Evidence.Fact> foundIn(Evidence evidence) {
        return evidence.facts().stream()
                .filter(_ -> evidence.kind() == kind && contains(evidence.of(), of))
                .filter(fact ->
                        contains(fact.text(), text) && fact.amount() >= atLeast && fact.millis() >= slowerThanMillis)
                .findFirst();
    }

    private static boolean contains(String whole, String part) {
        return whole.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }
}
