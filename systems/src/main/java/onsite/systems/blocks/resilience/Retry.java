package onsite.systems.blocks.resilience;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Retries failed calls after a pause ([Backoff]). Use it only for idempotent calls, such as reads.
///
/// A **budget** keeps retries from making things worse. When everything fails, three attempts per call would triple the
/// load on a server that's already in trouble. So ten calls earn one retry, and a few can be saved up. See "Handling
/// Overload" in Google's Site Reliability Engineering (2016). Thread-safe.
public final class Retry {
    private static final double RETRIES_PER_CALL = 0.1;
    private static final double SAVED_MAX = 10;

    private final Backoff backoff;
    private final Consumer<Duration> sleep;
    private volatile int retriesMax;
    private double budget = SAVED_MAX;

    /// @param retriesMax for each call; 0 for none
    /// @param sleep waits
    public Retry(int retriesMax, Backoff backoff, Consumer<Duration> sleep) {
        this.retriesMax = retriesMax;
        this.backoff = backoff;
        this.sleep = sleep;
    }

    /// Returns the first result, or throws what the last attempt threw.
    public <T> T call(Supplier<T> attempt) {
        earn();
        for (int retry = 0; ; retry++) {
            try {
                return attempt.get();
            } catch (RuntimeException e) {
                if (retry >= retriesMax || !spend()) {
                    throw e;
                }
                sleep.accept(backoff.pause(retry));
            }
        }
    }

    private synchronized void earn() {
        budget = Math.min(SAVED_MAX, budget + RETRIES_PER_CALL);
    }

    private synchronized boolean spend() {
        if (budget < 1) {
            return false;
        }
        budget--;
        return true;
    }

    /// Sets the maximum number of retries per call.
    public void limit(int retries) {
        retriesMax = retries;
    }
}
