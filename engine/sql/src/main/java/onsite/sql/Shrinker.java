package onsite.sql;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import onsite.runner.postgres.PostgresLimitException;

/// Takes any step that makes a failing case lighter and still fails, until there is none: a local minimum.
///
/// @param smaller the steps from a case, boldest first
record Shrinker<C>(Function<C, List<C>> smaller, ToLongFunction<C> weight, Attempt<C> attempt) {
    /// Shrinking a few failures finds smaller cases than shrinking the first.
    static final int STARTS = 3;

    private static final int STEPS_MAX = 1_200;

    interface Attempt<C> {
        /// Runs a case, without whatever its exercise forbids. Returns what was run, if it failed.
        Optional<C> failing(C input) throws IOException;
    }

    C smallest(List<C> failures) throws IOException {
        C best = failures.getFirst();
        Set<C> tried = new HashSet<>();
        try {
            for (C start : failures.stream().limit(STARTS).toList()) {
                for (Optional<C> next = Optional.of(start); next.isPresent(); next = step(next.get(), tried)) {
                    best = weight.applyAsLong(next.get()) < weight.applyAsLong(best) ? next.get() : best;
                }
            }
        } catch (PostgresLimitException _) {
            // The best so far is good enough.
        }
        return best;
    }

    private Optional<C> step(C input, Set<C> tried) throws IOException {
        long before = weight.applyAsLong(input);
        for (C step : smaller.apply(input)) {
            boolean promising = tried.size() < STEPS_MAX && weight.applyAsLong(step) < before && tried.add(step);
            Optional<C> failing = promising ? attempt.failing(step) : Optional.empty();
            if (failing.isPresent()) {
                return failing;
            }
        }
        return Optional.empty();
    }
}
