package onsite.systems.blocks.ratelimit;

import java.util.List;

/// A [Limiter]'s decision on one request.
///
/// @param remaining how many more requests the client could send right now
/// @param retryAfterMillis when to try again; 0 if this request is allowed
/// @param waitMillis how long to delay an allowed request, to smooth out a burst
/// @param state the client's new state to store; a rejected request changes nothing
public record Decision(boolean allowed, long remaining, long retryAfterMillis, long waitMillis, List<Long> state) {
    public Decision {
        state = List.copyOf(state);
    }

    static Decision allow(long remaining, List<Long> state) {
        return new Decision(true, remaining, 0, 0, state);
    }

    public static Decision reject(long retryAfterMillis) {
        return new Decision(false, 0, retryAfterMillis, 0, List.of());
    }
}
