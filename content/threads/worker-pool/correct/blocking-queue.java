// A BlockingQueue hands out the tasks. At the end, each worker gets one that says stop.
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

final class WorkerPool {
    private static final Runnable STOP = () -> {};

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final List<Thread> threads = new ArrayList<>();

    WorkerPool(int workers) {
        for (int i = 0; i < workers; i++) {
            threads.add(Thread.ofVirtual().name("worker " + i).start(this::work));
        }
    }

    void submit(Runnable task) {
        tasks.add(task);
    }

    private void work() {
        while (true) {
            try {
                Runnable task = tasks.take();
                if (task == STOP) {
                    return;
                }
                task.run();
            } catch (InterruptedException e) {
                // A task left the thread interrupted. Only STOP ends a worker.
            } catch (Throwable e) {
                System.err.println("A task failed: " + e);
            }
        }
    }

    void close() throws InterruptedException {
        for (Thread thread : threads) {
            tasks.add(STOP);
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
