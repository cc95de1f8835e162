package onsite.app.platform.modelclient;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.RetryPolicy;
import java.time.Duration;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/// Which failed requests are repeated. Like OpenAI's SDK, it repeats 408, 409, 429 and 5xx, waits as long as the
/// provider asks, and otherwise backs off exponentially.
enum Retries {
    /// The candidate is waiting for the interviewer.
    INTERACTIVE(2, Duration.ofSeconds(10)),
    /// Outlasts a limit on requests per minute, even if the provider doesn't say how long to wait.
    BACKGROUND(6, Duration.ofMinutes(2));

    private static final Set<Integer> BUSY = Set.of(429, 503, 529);
    private static final int BROKEN_RETRIES_MAX = 2;
    private static final Duration FIRST_WAIT = Duration.ofMillis(1_100);
    private static final Duration JITTER = Duration.ofMillis(100);

    /// Failsafe takes a negative delay to mean its own.
    private static final Duration BACK_OFF = Duration.ofMillis(-1);

    private final int busyRetriesMax;
    private final Duration waitMax;

    Retries(int busyRetriesMax, Duration waitMax) {
        this.busyRetriesMax = busyRetriesMax;
        this.waitMax = waitMax;
    }

    /// @param left the time until the caller's deadline
    FailsafeExecutor<ProviderResponse> within(Supplier<Duration> left) {
        IntPredicate isBroken = status -> status == 408 || status == 409 || (status >= 500 && !BUSY.contains(status));
        return Failsafe.with(policy(BUSY::contains, busyRetriesMax, left), policy(isBroken, BROKEN_RETRIES_MAX, left));
    }

    private RetryPolicy<ProviderResponse> policy(IntPredicate statuses, int retriesMax, Supplier<Duration> left) {
        return RetryPolicy.<ProviderResponse>builder()
                .handleIf((response, failure) ->
                        failure == null && statuses.test(response.status()) && mayPass(response, left.get()))
                .withMaxRetries(retriesMax)
                .withBackoff(FIRST_WAIT, waitMax)
                .withJitter(JITTER)
                .withDelayFn(attempt -> attempt.getLastResult()
                        .retryAfter()
                        .map(wait -> wait.isZero() ? wait : wait.plus(JITTER))
                        .orElse(BACK_OFF))
                .build();
    }

    private boolean mayPass(ProviderResponse response, Duration left) {
        Duration wait = response.retryAfter().orElse(FIRST_WAIT);
        return !response.isOutOfCredit()
                && !response.exceedsContext()
                && !response.header("x-should-retry").equals("false")
                && wait.compareTo(waitMax) <= 0
                && wait.compareTo(left) < 0;
    }
}
