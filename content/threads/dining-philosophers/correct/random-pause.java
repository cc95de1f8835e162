// Puts the first fork back and retries after a random pause. Don't ship it: it can starve.
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

final class DiningTable {
    private final Lock[] forks;

    DiningTable(int seats) {
        forks = new Lock[seats];
        for (int i = 0; i < seats; i++) {
            forks[i] = new ReentrantLock();
        }
    }

    void dine(int philosopher, Runnable eat) throws InterruptedException {
        Lock left = forks[philosopher];
        Lock right = forks[(philosopher + 1) % forks.length];
        while (true) {
            left.lock();
            try {
                if (right.tryLock(10, TimeUnit.MILLISECONDS)) {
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
            Thread.sleep(ThreadLocalRandom.current().nextInt(1, 20));
        }
    }
}
