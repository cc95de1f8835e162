package onsite.systems.blocks.ratelimit;

import java.util.List;

/// Decides whether a client may send one more request.
///
/// A limiter is stateless. A client's state is a short list of numbers, and you choose where to keep that list: in
/// memory, in a database or in Redis. One full period after the last allowed request, you can discard it.
public sealed interface Limiter permits TokenBucket, LeakyBucket, FixedWindow, SlidingWindow {
    List<String> ALGORITHMS = List.of("token-bucket", "leaky-bucket", "fixed-window", "sliding-window");

    /// @param state from the client's last allowed request; empty if there was none
    /// @param now in milliseconds. Clocks of different servers disagree a little, so time may seem to run backward.
    ///     That never lets more requests through.
    Decision decide(List<Long> state, long now);

    Limit limit();

    /// @throws IllegalArgumentException with a user-facing message
    static Limiter of(String algorithm, Limit limit) {
        return switch (algorithm) {
            case "token-bucket" -> new TokenBucket(limit);
            case "leaky-bucket" -> new LeakyBucket(limit);
            case "fixed-window" -> new FixedWindow(limit);
            case "sliding-window" -> new SlidingWindow(limit);
            default ->
                throw new IllegalArgumentException("There is no algorithm "
                        + algorithm
                        + ". Choose one of "
                        + String.join(", ", ALGORITHMS)
                        + ".");
        };
    }
}
