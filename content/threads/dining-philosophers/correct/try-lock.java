// Puts the first fork back if the second is taken. Don't ship it: it burns CPU while it waits.
import java.util.concurrent.locks.ReentrantLock;

final class DiningTable {
    private final ReentrantLock[] forks;

    DiningTable(int seats) {
        forks = new ReentrantLock[seats];
        for (int i = 0; i < seats; i++) {
            forks[i] = new ReentrantLock();
        }
    }

    void dine(int philosopher, Runnable eat) {
        ReentrantLock left = forks[philosopher];
        ReentrantLock right = forks[(philosopher + 1) % forks.length];
        while (true) {
            left.lock();
            try {
                if (right.tryLock()) {
                    try {
                        eat.run();
                        return;
                    } finally {
                        right.unlock();
                    }
                }
            } finally {
                left.unlock();
            }
            Thread.yield();
        }
    }
}
