package onsite.linearizability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Searches for a linearization: an order of operations that explains every result.
///
/// This is the depth-first search of Wing and Gong ("Testing and Verifying Concurrent Objects", 1993). It memoizes
/// dead-end configurations, and orders operations only when one of them has to end, as in Lowe's "Testing for
/// linearizability" (2017). Deciding this is NP-complete (Gibbons and Korach, "Testing Shared Memories", 1997), so the
/// search has a [SearchBudget]. The time grows with the number of concurrent operations, and hardly with the length of
/// the history.
///
/// Three shortcuts prune configurations without changing the outcome:
/// - A read-only operation takes effect as soon as the state allows it, which never rules anything out.
/// - Of two equal unfinished operations, the first takes effect first.
/// - An unfinished operation takes effect only if that makes a difference to the next one.
final class LinearizationFinder<S> {
    enum Outcome {
        FOUND,
        NONE,
        GAVE_UP
    }

    private static final int[] NOTHING = {};
    private static final int CLOCK_INTERVAL = 1024;

    private final SequentialModel<S> model;

    /// The finished operations by end, then the unfinished ones by start.
    private final Operation[] operations;

    private final int finished;

    /// For each finished operation: the candidates that may take effect by the time it ends.
    private final int[][] choices;

    /// For each operation: an equal one that has to take effect first, or -1.
    private final int[] twins;

    private int furthest;

    LinearizationFinder(SequentialModel<S> model, List<Operation> all) {
        this.model = model;
        List<Operation> ended = all.stream()
                .filter(Operation::finished)
                .sorted(Comparator.comparingInt(Operation::end))
                .toList();
        List<Operation> ordered = new ArrayList<>(ended);
        all.stream()
                .filter(operation -> !operation.finished() && !model.onlyReads(operation))
                .sorted(Comparator.comparingInt(Operation::call))
                .forEach(ordered::add);
        operations = ordered.toArray(Operation[]::new);
        finished = ended.size();
        choices = choices();
        twins = twins();
    }

    /// Returns the end of the first operation that no order could include; valid after [Outcome#NONE].
    int stuckAt() {
        return operations[furthest].end();
    }

    private int[][] choices() {
        Integer[] byCall = new Integer[operations.length];
        Arrays.setAll(byCall, i -> i);
        Arrays.sort(byCall, Comparator.comparingInt(i -> operations[i].call()));
        int[][] result = new int[finished][];
        Set<Integer> started = new TreeSet<>();
        int next = 0;
        for (int i = 0; i < finished; i++) {
            while (next < byCall.length && operations[byCall[next]].call() < operations[i].end()) {
                started.add(byCall[next++]);
            }
            result[i] = started.stream().mapToInt(Integer::intValue).toArray();
            started.remove(i);
        }
        return result;
    }

    private int[] twins() {
        int[] result = new int[operations.length];
        Arrays.fill(result, -1);
        for (int i = finished + 1; i < operations.length; i++) {
            for (int j = i - 1; j >= finished && result[i] < 0; j--) {
                if (operations[i].function().equals(operations[j].function())
                        && Objects.equals(operations[i].argument(), operations[j].argument())) {
                    result[i] = j;
                }
            }
        }
        return result;
    }

    Outcome from(S start, SearchBudget budget) {
        Set<Configuration> seen = new HashSet<>();
        Deque<Configuration> path = new ArrayDeque<>();
        path.push(new Configuration(0, NOTHING, start, null));
        while (!path.isEmpty()) {
            Configuration last = path.element();
            furthest = Math.max(furthest, last.next);
            if (last.next == finished) {
                return Outcome.FOUND;
            }
            Optional<Configuration> following = last.following();
            if (following.isEmpty()) {
                path.pop();
            } else if (seen.add(following.get())) {
                if (seen.size() > budget.statesMax()
                        || (seen.size() % CLOCK_INTERVAL == 0
                                && budget.expired().getAsBoolean())) {
                    return Outcome.GAVE_UP;
                }
                path.push(following.get());
            }
        }
        return Outcome.NONE;
    }

    /// The operations linearized so far, and the resulting state.
    private final class Configuration {
        /// Every operation before this index is linearized.
        private final int next;

        /// The later operations that are linearized, too, in ascending order.
        private final int[] ahead;

        private final S state;

        /// The state before the last operation, if that one never ended.
        private final @Nullable S skipped;

        private int tried;

        Configuration(int next, int[] ahead, S state, @Nullable S skipped) {
            this.next = next;
            this.ahead = ahead;
            this.state = state;
            this.skipped = skipped;
        }

        /// Returns the next untried successor.
        Optional<Configuration> following() {
            int[] choice = choices[next];
            if (tried == 0) {
                for (int i : choice) {
                    if (i < finished
                            && model.onlyReads(operations[i])
                            && !happened(i)
                            && model.step(state, operations[i])
                                    .filter(state::equals)
                                    .isPresent()) {
                        tried = choice.length;
                        return Optional.of(after(i, state));
                    }
                }
            }
            while (tried < choice.length) {
                int i = choice[tried++];
                if (happened(i) || (twins[i] >= 0 && !happened(twins[i]))) {
                    continue;
                }
                Optional<S> then = model.step(state, operations[i]);
                if (then.isPresent() && (skipped == null || !then.equals(model.step(skipped, operations[i])))) {
                    return Optional.of(after(i, then.get()));
                }
            }
            return Optional.empty();
        }

        private boolean happened(int i) {
            return Arrays.binarySearch(ahead, i) >= 0;
        }

        private Configuration after(int i, S then) {
            if (i != next) {
                int[] more = Arrays.copyOf(ahead, ahead.length + 1);
                int at = ahead.length;
                for (; at > 0 && more[at - 1] > i; at--) {
                    more[at] = more[at - 1];
                }
                more[at] = i;
                return new Configuration(next, more, then, i < finished ? null : state);
            }
            int passed = 0;
            while (passed < ahead.length && ahead[passed] == next + 1 + passed) {
                passed++;
            }
            // Operations that never ended come last and never have to happen.
            int reached = Math.min(next + 1 + passed, finished);
            int kept = passed - (next + 1 + passed - reached);
            return new Configuration(
                    reached, kept == 0 ? ahead : Arrays.copyOfRange(ahead, kept, ahead.length), then, null);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof LinearizationFinder<?>.Configuration that
                    && next == that.next
                    && Arrays.equals(ahead, that.ahead)
                    && state.equals(that.state);
        }

        @Override
        public int hashCode() {
            return (next * 31 + Arrays.hashCode(ahead)) * 31 + state.hashCode();
        }
    }
}
