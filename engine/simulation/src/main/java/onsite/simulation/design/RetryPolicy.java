package onsite.simulation.design;

import java.util.Optional;

/// A call's policy for timeouts, retries, circuit breaking and fallback.
///
/// @param timeout seconds until the caller gives up; the callee's work goes on
/// @param retries the maximum number of retries
/// @param backoff seconds before the first retry; doubles with each further one
/// @param jitter wait for a random part of that time
/// @param budget retries per first attempt, such as 0.1; infinite if there's no limit
/// @param fallback the component to call if all attempts failed
/// @param required whether the caller fails if the call fails
public record RetryPolicy(
        double timeout,
        int retries,
        double backoff,
        boolean jitter,
        double budget,
        Optional<Breaker> breaker,
        Optional<String> fallback,
        boolean required) {
    /// No timeout and no retries.
    public static final RetryPolicy ENDLESS = new RetryPolicy(
            Double.POSITIVE_INFINITY, 0, 0, false, Double.POSITIVE_INFINITY, Optional.empty(), Optional.empty(), true);

    /// Circuit breaker settings.
    ///
    /// @param failures the failure rate that opens it
    /// @param calls the window size
    /// @param pause seconds until it lets one probe through, to see whether it can close
    public record Breaker(double failures, int calls, double pause) {}

    public RetryPolicy within(double seconds) {
        return new RetryPolicy(seconds, retries, backoff, jitter, budget, breaker, fallback, required);
    }

    public RetryPolicy failing(Optional<String> to, boolean isRequired) {
        return new RetryPolicy(timeout, retries, backoff, jitter, budget, breaker, to, isRequired);
    }

    public RetryPolicy withRetries(int times) {
        return new RetryPolicy(timeout, times, backoff, jitter, budget, breaker, fallback, required);
    }

    public RetryPolicy withoutRetries() {
        return new RetryPolicy(timeout, 0, 0, false, budget, breaker, fallback, required);
    }
}
