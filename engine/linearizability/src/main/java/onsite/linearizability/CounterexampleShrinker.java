package onsite.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import onsite.linearizability.LinearizationFinder.Outcome;

/// Shrinks a history to a short counterexample that proves the violation on its own.
///
/// Dropping a write would make its reads look wrong. So every step here only relaxes constraints: whatever is still
/// impossible afterward was impossible before.
final class CounterexampleShrinker<S> {
    private static final int STATES_MAX = 100_000;

    private final SequentialModel<S> model;
    private final SearchBudget budget;

    CounterexampleShrinker(SequentialModel<S> model, SearchBudget budget) {
        this.model = model;
        this.budget = budget.atMost(STATES_MAX);
    }

    /// @param stuckAt the earliest end at which the violation can show
    List<Operation> shrink(List<Operation> all, int stuckAt) {
        List<Operation> beginning = withoutEnd(all, stuckAt);
        return model.unknown()
                .flatMap(unknown -> withoutBeginning(beginning, unknown).map(rest -> withoutOthers(rest, unknown)))
                .orElseGet(() -> withoutOthers(beginning, model.start()));
    }

    private List<Operation> withoutOthers(List<Operation> all, S start) {
        List<Operation> part = leaveOut(model.groups(all), List.of(), start);
        part = leaveOut(
                part.stream().filter(model::onlyReads).map(List::of).toList(),
                part.stream().filter(each -> !model.onlyReads(each)).toList(),
                start);
        return withoutBystanders(part, start);
    }

    /// Drops operations that couldn't explain any other one, as long as the rest is still a violation.
    private List<Operation> withoutBystanders(List<Operation> part, S start) {
        List<Operation> kept = part;
        for (Operation each : part) {
            List<Operation> others =
                    kept.stream().filter(other -> !other.equals(each)).toList();
            if (others.stream().noneMatch(other -> model.mayExplain(each, other)) && impossible(others, start)) {
                kept = others;
            }
        }
        return kept;
    }

    private boolean impossible(List<Operation> operations, S start) {
        return new LinearizationFinder<>(model, operations).from(start, budget) == Outcome.NONE;
    }

    /// Returns the shortest prefix that isn't linearizable. Operations still pending at its end may have any
    /// outcome.
    private List<Operation> withoutEnd(List<Operation> all, int stuckAt) {
        int[] ends = all.stream()
                .filter(Operation::finished)
                .mapToInt(Operation::end)
                .filter(end -> end >= stuckAt)
                .sorted()
                .toArray();
        int first = firstTrue(ends.length, i -> impossible(until(all, ends[i]), model.start()));
        return first == ends.length ? all : until(all, ends[first]);
    }

    private static List<Operation> until(List<Operation> all, int end) {
        return all.stream()
                .filter(operation -> operation.call() < end)
                .map(each -> each.end() <= end ? each : each.unfinished(each.call()))
                .toList();
    }

    /// Returns the shortest suffix that isn't linearizable from any state. Operations pending at its start may
    /// still take effect, or have done so already.
    private Optional<List<Operation>> withoutBeginning(List<Operation> all, S unknown) {
        int[] calls = all.stream().mapToInt(Operation::call).sorted().toArray();
        int last = calls.length - 1;
        int more = firstTrue(calls.length, i -> impossible(since(all, calls[last - i]), unknown));
        return more > last ? Optional.empty() : Optional.of(since(all, calls[last - more]));
    }

    private static List<Operation> since(List<Operation> all, int call) {
        return all.stream()
                .filter(operation -> operation.end() > call)
                .map(each -> each.call() >= call ? each : each.unfinished(each.call()))
                .toList();
    }

    /// Exponential search for the first number below the limit that passes a monotonic test; returns the limit if
    /// none does. Starts with small numbers, which are quicker to test.
    private static int firstTrue(int limit, IntPredicate test) {
        int low = 0;
        int high = 0;
        while (high < limit && !test.test(high)) {
            low = high + 1;
            high = 2 * high + 1;
        }
        high = Math.min(high, limit);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /// Tries to drop half of the groups, then quarters, and so on.
    private List<Operation> leaveOut(List<List<Operation>> groups, List<Operation> rest, S start) {
        List<List<Operation>> kept = groups;
        for (int size = (groups.size() + 1) / 2; size > 0; size /= 2) {
            int from = 0;
            while (from < kept.size()) {
                List<List<Operation>> fewer = new ArrayList<>(kept);
                fewer.subList(from, Math.min(from + size, kept.size())).clear();
                if (impossible(joined(fewer, rest), start)) {
                    kept = fewer;
                } else {
                    from += size;
                }
            }
        }
        return joined(kept, rest);
    }

    private static List<Operation> joined(List<List<Operation>> groups, List<Operation> rest) {
        return Stream.concat(groups.stream().flatMap(List::stream), rest.stream())
                .toList();
    }
}
