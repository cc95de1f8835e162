// A semaphore has a permit for each call. Don't ship it: the lock and a plain queue are enough.
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

final class CallLimit {
    private final ConcurrentLinkedQueue<Long> calls = new ConcurrentLinkedQueue<>();
    private final Semaphore permits;
    private final long windowMillis;
    private final LongSupplier clock;

    CallLimit(int limit, long windowMillis, LongSupplier clock) {
        this.permits = new Semaphore(limit);
        this.windowMillis = windowMillis;
        this.clock = clock;
    }

    synchronized boolean tryCall() {
        long now = clock.getAsLong();
        while (!calls.isEmpty() && calls.peek() <= now - windowMillis) {
            calls.poll();
            permits.release();
        }
        return permits.tryAcquire() && calls.add(now);
    }
}
