// Retries compareAndSet until it gets a permit. Don't ship it: it burns CPU while it waits.
import java.util.concurrent.atomic.AtomicInteger;

final class Permits {
    private final AtomicInteger available;

    Permits(int available) {
        this.available = new AtomicInteger(available);
    }

    void acquire() {
        while (!tryAcquire()) {
            Thread.onSpinWait();
        }
    }

    boolean tryAcquire() {
        while (true) {
            int seen = available.get();
            if (seen == 0) {
                return false;
            }
            if (available.compareAndSet(seen, seen - 1)) {
                return true;
            }
        }
    }

    void release() {
        available.incrementAndGet();
    }
}
