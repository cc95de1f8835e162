// total moves pending hits in two steps. In between, another reader misses them.
import java.util.concurrent.atomic.AtomicInteger;

final class HitCounter {
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicInteger sum = new AtomicInteger();

    void hit() {
        pending.incrementAndGet();
    }

    int total() {
        return sum.addAndGet(pending.getAndSet(0));
    }
}
