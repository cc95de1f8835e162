// Stores a time that it read before locking. A slow thread makes a token come back twice.
import java.util.function.LongSupplier;

final class TokenBucket {
    private final int capacity;
    private final long refillMillis;
    private final LongSupplier clock;
    private long tokens;
    private long lastRefill;

    TokenBucket(int capacity, long refillMillis, LongSupplier clock) {
        this.capacity = capacity;
        this.tokens = capacity;
        this.refillMillis = refillMillis;
        this.clock = clock;
    }

    boolean tryTake() {
        long refill = clock.getAsLong() / refillMillis;
        synchronized (this) {
            tokens = Math.min(capacity, tokens + Math.max(0, refill - lastRefill));
            lastRefill = refill;
            if (tokens == 0) {
                return false;
            }
            tokens--;
            return true;
        }
    }
}
