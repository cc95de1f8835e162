package onsite.app.platform.modelclient;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Decides whether to repeat a failed request, and when. Like OpenAI's SDK, it repeats 408, 409, 429 and 5xx, waits as
/// long as the provider asks, and otherwise backs off exponentially, with jitter.
enum RetryPolicy {
    /// The candidate is waiting for the interviewer.
    INTERACTIVE(2, 10),

    /// Outlasts a limit on requests per minute, even if the provider doesn't say how long to wait.
    BACKGROUND(6, 120);

    /// For a provider that is broken rather than busy.
    private static final int FAILURE_RETRIES_MAX = 2;

    private final int busyRetriesMax;
    private final int waitSecondsMax;

    RetryPolicy(int busyRetriesMax, int waitSecondsMax) {
        this.busyRetriesMax = busyRetriesMax;
        this.waitSecondsMax = waitSecondsMax;
    }

    /// @param retries how often the request has been repeated so far
    /// @param left the time until the caller's deadline
    /// @return how long to wait first; empty to give up
    Optional<Duration> delay(ProviderResponse response, int retries, Duration left) {
        if (retries >= retriesMax(response)) {
            return Optional.empty();
        }
        return Optional.of(response.retryAfter().orElseGet(() -> backoff(retries)))
                .filter(wait -> wait.toSeconds() <= waitSecondsMax && wait.compareTo(left) < 0);
    }

    private int retriesMax(ProviderResponse response) {
        if (response.isOutOfCredit()
                || response.exceedsContext()
                || response.header("x-should-retry").equals("false")) {
            return 0;
        }
        return switch (response.status()) {
            case 429, 503, 529 -> busyRetriesMax;
            case 408, 409 -> FAILURE_RETRIES_MAX;
            default -> response.status() >= 500 ? FAILURE_RETRIES_MAX : 0;
        };
    }

    private static Duration backoff(int retries) {
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(1000, 1250) << retries);
    }
}
