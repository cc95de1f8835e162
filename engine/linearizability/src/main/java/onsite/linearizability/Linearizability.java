package onsite.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks whether concurrent operations look as if they had happened one at a time, each at some
/// moment between its start and its end.
///
/// That's linearizability, as defined by Herlihy and Wing ("Linearizability: A Correctness
/// Condition for Concurrent Objects", 1990). They also proved that it's enough to check each object
/// on its own, so operations with different keys never slow each other down.
public final class Linearizability {
    /// The state budget per object in the first round, so that one hard object can't hide another's violation.
    private static final int FIRST_ROUND = 50_000;

    private Linearizability() {}

    /// Never guesses: if the budget runs out, the result is [LinearizabilityResult.Undecided].
    public static <S> LinearizabilityResult check(History history, SequentialModel<S> model, SearchBudget budget) {
        Map<String, List<Operation>> byKey = history.operations().stream()
                .collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toList()));
        List<List<Operation>> open = byKey.values().stream()
                .sorted(Comparator.comparingInt((List<Operation> object) -> object.size()))
                .toList();
        for (SearchBudget round : List.of(budget.atMost(FIRST_ROUND), budget)) {
            var undecided = new ArrayList<List<Operation>>();
            for (List<Operation> object : open) {
                switch (new SingleObjectChecker<>(model, round).check(object)) {
                    case LinearizabilityResult.Linearizable _ -> {}
                    case LinearizabilityResult.Violation violation -> {
                        return violation;
                    }
                    case LinearizabilityResult.Undecided _ -> undecided.add(object);
                }
            }
            open = undecided;
        }
        return open.isEmpty() ? new LinearizabilityResult.Linearizable() : new LinearizabilityResult.Undecided();
    }
}
