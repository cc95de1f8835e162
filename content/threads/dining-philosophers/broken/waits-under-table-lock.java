// Waits for forks while it holds the table's lock, which also stops those whose forks are free.
import java.util.concurrent.Semaphore;

final class DiningTable {
    private final Semaphore[] forks;

    DiningTable(int seats) {
        forks = new Semaphore[seats];
        for (int i = 0; i < seats; i++) {
            forks[i] = new Semaphore(1);
        }
    }

    void dine(int philosopher, Runnable eat) throws InterruptedException {
        Semaphore left = forks[philosopher];
        Semaphore right = forks[(philosopher + 1) % forks.length];
        synchronized (this) {
            left.acquire();
            right.acquire();
        }
        try {
            eat.run();
        } finally {
            left.release();
            right.release();
        }
    }
}
