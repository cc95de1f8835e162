package onsite.incident.drill;

import java.util.Locale;
import java.util.Optional;

/// A pattern that matches evidence of a signal.
///
/// @param text a case-insensitive substring of one of the facts
/// @param of the evidence's subject, such as `orders`; empty for any
/// @param query the SQL that the content check runs for the kinds `sql` and `plan`
public record EvidencePattern(
        Evidence.Kind kind, String text, String of, int atLeast, int slowerThanMillis, Optional<String> query) {
    /// Returns the first matching fact.
    public Optional<Evidence.Fact> foundIn(Evidence evidence) {
        if (evidence.kind() != kind || !contains(evidence.of(), of)) {
            return Optional.empty();
        }
        return evidence.facts().stream()
                .filter(fact ->
                        contains(fact.text(), text) && fact.amount() >= atLeast && fact.millis() >= slowerThanMillis)
                .findFirst();
    }

    private static boolean contains(String whole, String part) {
        return whole.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }
}
