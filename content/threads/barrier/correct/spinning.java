// Spins on an AtomicLong that counts all arrivals. Don't ship it: it burns CPU while it waits.
import java.util.concurrent.atomic.AtomicLong;

final class Barrier {
    private final int parties;
    private final AtomicLong arrived = new AtomicLong();

    Barrier(int parties) {
        this.parties = parties;
    }

    void await() {
        long needed = (arrived.getAndIncrement() / parties + 1) * parties;
        while (arrived.get() < needed) {
            Thread.onSpinWait();
        }
    }
}
