package onsite.integration.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/// One item of a scenario, such as an invoice. A fault belongs to an item, never to "the fifth request". So a program
/// can work in any order, and taking one item away leaves the faults of the others unchanged.
///
/// @param number positive, and unique in its scenario
/// @param data immutable, because a scenario is played many times
public record ScenarioItem<T>(int number, T data, List<ScenarioFault> faults) {
    public ScenarioItem {
        faults = List.copyOf(faults);
    }

    /// An item for each list of faults, numbered from `first` on. Its data depends on its number.
    public static <T> List<ScenarioItem<T>> numbered(int first, List<List<ScenarioFault>> faults, IntFunction<T> data) {
        var items = new ArrayList<ScenarioItem<T>>();
        faults.forEach(
                each -> items.add(new ScenarioItem<>(first + items.size(), data.apply(first + items.size()), each)));
        return items;
    }

    public boolean has(ScenarioFault fault) {
        return faults.contains(fault);
    }
}
