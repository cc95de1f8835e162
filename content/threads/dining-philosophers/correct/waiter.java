// A waiter lets all but one philosopher reach for forks.
import java.util.concurrent.Semaphore;

final class DiningTable {
    private final Semaphore waiter;
    private final Semaphore[] forks;

    DiningTable(int seats) {
        waiter = new Semaphore(seats - 1);
        forks = new Semaphore[seats];
        for (int i = 0; i < seats; i++) {
            forks[i] = new Semaphore(1);
        }
    }

    void dine(int philosopher, Runnable eat) throws InterruptedException {
        Semaphore left = forks[philosopher];
        Semaphore right = forks[(philosopher + 1) % forks.length];
        waiter.acquire();
        try {
            left.acquire();
            try {
                right.acquire();
                try {
                    eat.run();
                } finally {
                    right.release();
                }
            } finally {
                left.release();
            }
        } finally {
            waiter.release();
        }
    }
}
