package onsite.integration.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.integration.scenario.Books;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Thing;

/// The output of a program that prints a line for each thing, in any order.
///
/// @param prefix of every id, such as `ct_`; other lines are ignored
/// @param proofs the exchange to point at if a thing's line is wrong
record PrintedLines<T>(Books<T> books, String prefix, Map<Thing<T>, Exchange> proofs) {
    private static final String EXTRA = "Your output has one line too many: “%s”.";

    /// @param expected what follows a thing's id; empty if it has no line
    /// @param reason follows each message about a thing, and begins with a space
    void check(List<String> printed, Function<Thing<T>, Optional<String>> expected, Function<Thing<T>, String> reason) {
        var rest = new ArrayList<>(printed);
        rest.removeIf(line -> !line.startsWith(prefix));
        for (Thing<T> thing : books.things()) {
            String id = prefix + thing.number() + " ";
            Optional<String> right = expected.apply(thing).map(id::concat);
            Exchange proof = proofs.get(thing);
            boolean missing = right.isPresent() && !rest.remove(right.get());
            Optional<String> other =
                    rest.stream().filter(line -> line.startsWith(id)).findFirst();
            if (missing && other.isPresent()) {
                String message = "You printed “%s” instead of “%s”.".formatted(other.get(), right.get());
                books.fail("wrong-line", thing, message + reason.apply(thing), proof);
            } else if (missing) {
                String message = "Your output is missing the line “%s”.".formatted(right.get());
                books.fail("missing-line", thing, message + reason.apply(thing), proof);
            } else if (other.isPresent()) {
                books.fail("extra-line", thing, EXTRA.formatted(other.get()) + reason.apply(thing), proof);
            }
        }
        rest.forEach(line -> books.fail("extra-line", EXTRA.formatted(line)));
    }
}
