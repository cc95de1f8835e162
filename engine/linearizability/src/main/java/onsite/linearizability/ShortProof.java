package onsite.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import onsite.linearizability.OrderSearch.Outcome;

/// Finds a short part of a history that proves a violation on its own.
///
/// Leaving out a write would make its reads look wrong. So every step here only ever allows more:
/// whatever is still impossible afterward was impossible before.
final class ShortProof<S> {
    private static final int STATES_MAX = 100_000;

    private final Model<S> model;
    private final Budget budget;

    ShortProof(Model<S> model, Budget budget) {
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

    /// Leaves out operations that nobody would suspect of explaining another one. They have been
    /// checked by now, and don't.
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
        return new OrderSearch<>(model, operations).from(start, budget) == Outcome.NONE;
    }

    /// The shortest beginning that is impossible. Whatever was still running might end in any way.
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

    /// The shortest rest that is impossible, whatever happened before it. What was running at that
    /// moment may still take effect, or have done so already.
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

    /// The first number below the limit that passes, or the limit. Every number after it passes,
    /// too. Small numbers are quicker to test, so it starts with those.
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

    /// Leaves out half of the groups, if that's possible, then quarters, and so on.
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
