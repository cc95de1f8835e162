// Spins until an AtomicInteger is even or odd. Don't ship it: it burns CPU while it waits.
import java.util.concurrent.atomic.AtomicInteger;

final class PingPong {
    private final int rounds;
    private final AtomicInteger printed = new AtomicInteger();

    PingPong(int rounds) {
        this.rounds = rounds;
    }

    void ping(Runnable print) {
        for (int i = 0; i < rounds; i++) {
            while (printed.get() % 2 != 0) {
                Thread.onSpinWait();
            }
            print.run();
            printed.incrementAndGet();
        }
    }

    void pong(Runnable print) {
        for (int i = 0; i < rounds; i++) {
            while (printed.get() % 2 != 1) {
                Thread.onSpinWait();
            }
            print.run();
            printed.incrementAndGet();
        }
    }
}
