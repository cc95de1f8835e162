// Notifies only if the queue was empty, so two quick calls of submit wake only one worker.
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

final class WorkerPool {
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean closed;

    WorkerPool(int workers) {
        for (int i = 0; i < workers; i++) {
            var thread = new Thread(this::work);
            threads.add(thread);
            thread.start();
        }
    }

    synchronized void submit(Runnable task) {
        tasks.add(task);
        if (tasks.size() == 1) {
            notify();
        }
    }

    private void work() {
        try {
            for (Runnable task = next(); task != null; task = next()) {
                try {
                    task.run();
                } catch (Throwable e) {
                    System.err.println("A task failed: " + e);
                }
                Thread.interrupted(); // an interrupt that the task left would end the next wait
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Runnable next() throws InterruptedException {
        while (tasks.isEmpty() && !closed) {
            wait();
        }
        return tasks.poll();
    }

    void close() throws InterruptedException {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
