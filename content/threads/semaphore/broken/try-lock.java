// tryAcquire gives up if another thread holds the lock, even though there is a permit.
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

final class Permits {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition released = lock.newCondition();
    private int available;

    Permits(int available) {
        this.available = available;
    }

    void acquire() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (available == 0) {
                released.await();
            }
            available--;
        } finally {
            lock.unlock();
        }
    }

    boolean tryAcquire() {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            return available > 0 && available-- > 0;
        } finally {
            lock.unlock();
        }
    }

    void release() {
        lock.lock();
        try {
            available++;
            released.signal();
        } finally {
            lock.unlock();
        }
    }
}
