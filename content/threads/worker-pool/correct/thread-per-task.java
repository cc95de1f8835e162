// A virtual thread per task, and a semaphore. Don't ship it: a Phaser holds at most 65,535 parties.
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;

final class WorkerPool {
    private final Semaphore workers;
    private final Phaser running = new Phaser(1);

    WorkerPool(int workers) {
        this.workers = new Semaphore(workers);
    }

    void submit(Runnable task) {
        running.register();
        Thread.startVirtualThread(() -> {
            workers.acquireUninterruptibly();
            try {
                task.run();
            } finally {
                workers.release();
                running.arriveAndDeregister();
            }
        });
    }

    void close() {
        running.arriveAndAwaitAdvance();
    }
}
