// Retries only once. A thread that loses twice drops its hit.
import java.util.concurrent.atomic.AtomicInteger;

final class HitCounter {
    private final AtomicInteger count = new AtomicInteger();

    void hit() {
        int n = count.get();
        if (!count.compareAndSet(n, n + 1)) {
            n = count.get();
            count.compareAndSet(n, n + 1);
        }
    }

    int total() {
        return count.get();
    }
}
