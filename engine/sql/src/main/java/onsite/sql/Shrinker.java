package onsite.sql;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.workshop.postgres.PostgresLimitException;

/// Takes any step that makes a failing case lighter and still fails, until there is none: a local minimum.
///
/// @param <C> a case
interface Shrinker<C> {
    int STEPS_MAX = 1_200;

    /// Boldest first.
    List<C> smaller(C input);

    long weight(C input);

    /// Runs a case, without whatever its exercise forbids.
    ///
    /// @return what was run, if it failed
    Optional<C> failing(C input) throws IOException;

    /// Returns the lightest result of shrinking each of these failing cases.
    default C smallest(List<C> starts) throws IOException {
        C best = starts.getFirst();
        Set<C> tried = new HashSet<>();
        try {
            for (C start : starts) {
                for (Optional<C> next = Optional.of(start); next.isPresent(); next = step(next.get(), tried)) {
                    best = weight(next.get()) < weight(best) ? next.get() : best;
                }
            }
            return best;
        } catch (PostgresLimitException _) {
            return best;
        }
    }

    private Optional<C> step(C input, Set<C> tried) throws IOException {
        long weight = weight(input);
        for (C step : smaller(input)) {
            if (tried.size() < STEPS_MAX && weight(step) < weight && tried.add(step)) {
                Optional<C> failing = failing(step);
                if (failing.isPresent()) {
                    return failing;
                }
            }
        }
        return Optional.empty();
    }

    /// How far a value is from the most ordinary one.
    static int strangeness(List<Value> values, Value value) {
        return values.contains(value) ? values.indexOf(value) : values.size();
    }
}
