package onsite.integration.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/// One item of a scenario, such as an invoice. Trouble belongs to a thing, never to "the fifth request". So a program
/// can work in any order, and taking one thing away leaves the trouble of the others as it was.
///
/// @param number positive, and unique in its scenario
/// @param data immutable, because a scenario is played many times
public record Thing<T>(int number, T data, List<Trouble> troubles) {
    public Thing {
        troubles = List.copyOf(troubles);
    }

    /// A thing for each list of troubles, numbered from `first` on. Its data depends on its number.
    public static <T> List<Thing<T>> numbered(int first, List<List<Trouble>> troubles, IntFunction<T> data) {
        var things = new ArrayList<Thing<T>>();
        troubles.forEach(
                each -> things.add(new Thing<>(first + things.size(), data.apply(first + things.size()), each)));
        return things;
    }

    public boolean has(Trouble trouble) {
        return troubles.contains(trouble);
    }
}
