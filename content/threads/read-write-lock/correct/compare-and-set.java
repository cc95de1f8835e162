// One number counts readers, or is -1 for a writer. Don't ship it: it burns CPU while it waits.
import java.util.concurrent.atomic.AtomicInteger;

final class SharedLock {
    private final AtomicInteger users = new AtomicInteger();

    void lockRead() {
        while (true) {
            int seen = users.get();
            if (seen >= 0 && users.compareAndSet(seen, seen + 1)) {
                return;
            }
            Thread.onSpinWait();
        }
    }

    void unlockRead() {
        users.decrementAndGet();
    }

    void lockWrite() {
        while (!users.compareAndSet(0, -1)) {
            Thread.onSpinWait();
        }
    }

    void unlockWrite() {
        users.set(0);
    }
}
