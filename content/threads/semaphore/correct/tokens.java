// A blocking queue holds the permits. Don't ship it: every permit takes up memory.
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

final class Permits {
    private final BlockingQueue<Object> permits = new LinkedBlockingQueue<>();

    Permits(int available) {
        for (int i = 0; i < available; i++) {
            release();
        }
    }

    void acquire() throws InterruptedException {
        permits.take();
    }

    boolean tryAcquire() {
        return permits.poll() != null;
    }

    void release() {
        permits.add(this);
    }
}
