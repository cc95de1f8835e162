package onsite.judge.verify;

import java.time.Duration;
import java.util.Locale;
import onsite.exercise.Language;

/// The worst test time among a language's accepted solutions.
///
/// @param limit the CPU limit in that language
public record SlowestSolutionTime(Language language, Duration slowest, Duration limit) {
    /// `31 ms of 1.0 s`
    @Override
    public String toString() {
        return slowest.toMillis() + " ms of " + String.format(Locale.ROOT, "%.1f s", limit.toMillis() / 1e3);
    }

    boolean isMoreThanHalf() {
        return slowest.multipliedBy(2).compareTo(limit) > 0;
    }
}
