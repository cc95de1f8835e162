// There are only 16 permits, so the 17th reader waits although nobody writes.
import java.util.concurrent.Semaphore;

final class SharedLock {
    private static final int ALL = 16;

    private final Semaphore permits = new Semaphore(ALL, true);

    void lockRead() throws InterruptedException {
        permits.acquire();
    }

    void unlockRead() {
        permits.release();
    }

    void lockWrite() throws InterruptedException {
        permits.acquire(ALL);
    }

    void unlockWrite() {
        permits.release(ALL);
    }
}
