package onsite.integration.scenario;

import java.util.ArrayList;
import java.util.List;

/// The items that a program meets in one run. The rules must be fair for any nonempty sublist of them.
///
/// @param part 1-based
public record Scenario<T>(int part, List<ScenarioItem<T>> items) {
    public Scenario {
        items = List.copyOf(items);
    }

    /// Smaller scenarios, the most promising first: only the item to blame, each half, one item less, and one
    /// fault less.
    public List<Scenario<T>> smaller(int blamed) {
        var guesses = new ArrayList<List<ScenarioItem<T>>>();
        guesses.add(items.stream().filter(item -> item.number() == blamed).toList());
        guesses.add(items.subList(0, items.size() / 2));
        guesses.add(items.subList(items.size() / 2, items.size()));
        items.forEach(gone ->
                guesses.add(items.stream().filter(item -> !item.equals(gone)).toList()));
        for (ScenarioItem<T> item : items) {
            for (ScenarioFault gone : item.faults()) {
                List<ScenarioFault> rest = item.faults().stream()
                        .filter(each -> !each.equals(gone))
                        .toList();
                var calmer = new ScenarioItem<>(item.number(), item.data(), rest);
                guesses.add(items.stream()
                        .map(each -> each.equals(item) ? calmer : each)
                        .toList());
            }
        }
        return guesses.stream()
                .distinct()
                .filter(guess -> !guess.isEmpty() && !guess.equals(items))
                .map(guess -> new Scenario<>(part, guess))
                .toList();
    }
}
