package onsite.integration.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// The output of a program that prints a line for each item, in any order.
///
/// @param prefix of every id, such as `ct_`; other lines are ignored
/// @param proofs the exchange to point at if an item's line is wrong
record PrintedLines<T>(ScenarioLog<T> log, String prefix, Map<ScenarioItem<T>, Exchange> proofs) {
    private static final String EXTRA = "Your output has one line too many: “%s”.";

    /// @param expected what follows an item's id; empty if it has no line
    /// @param reason follows each message about an item, and begins with a space
    void check(
            List<String> printed,
            Function<ScenarioItem<T>, Optional<String>> expected,
            Function<ScenarioItem<T>, String> reason) {
        var rest = new ArrayList<>(printed);
        rest.removeIf(line -> !line.startsWith(prefix));
        for (ScenarioItem<T> item : log.items()) {
            String id = prefix + item.number() + " ";
            Optional<String> right = expected.apply(item).map(id::concat);
            Exchange proof = proofs.get(item);
            boolean missing = right.isPresent() && !rest.remove(right.get());
            Optional<String> other =
                    rest.stream().filter(line -> line.startsWith(id)).findFirst();
            if (missing && other.isPresent()) {
                String message = "You printed “%s” instead of “%s”.".formatted(other.get(), right.get());
                log.fail("wrong-line", item, message + reason.apply(item), proof);
            } else if (missing) {
                String message = "Your output is missing the line “%s”.".formatted(right.get());
                log.fail("missing-line", item, message + reason.apply(item), proof);
            } else if (other.isPresent()) {
                log.fail("extra-line", item, EXTRA.formatted(other.get()) + reason.apply(item), proof);
            }
        }
        rest.forEach(line -> log.fail("extra-line", EXTRA.formatted(line)));
    }
}
