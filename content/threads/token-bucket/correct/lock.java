// The same with a ReentrantLock.
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

final class TokenBucket {
    private final ReentrantLock lock = new ReentrantLock();
    private final int capacity;
    private final long refillMillis;
    private final LongSupplier clock;
    private long tokens;
    private long lastRefill;

    TokenBucket(int capacity, long refillMillis, LongSupplier clock) {
        this.capacity = capacity;
        this.refillMillis = refillMillis;
        this.clock = clock;
        this.tokens = capacity;
    }

    boolean tryTake() {
        lock.lock();
        try {
            long refill = clock.getAsLong() / refillMillis;
            tokens = Math.min(capacity, tokens + refill - lastRefill);
            lastRefill = refill;
            if (tokens == 0) {
                return false;
            }
            tokens--;
            return true;
        } finally {
            lock.unlock();
        }
    }
}
