// Starts a worker only if all others are busy, and counts the tasks that haven't ended.
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

final class WorkerPool {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final int workersMax;
    private int workers;

    WorkerPool(int workers) {
        this.workersMax = workers;
    }

    void submit(Runnable task) {
        lock.lock();
        try {
            tasks.add(task);
            if (workers < workersMax) {
                workers++;
                new Thread(this::work).start();
            }
        } finally {
            lock.unlock();
        }
    }

    private void work() {
        for (Runnable task = next(); task != null; task = next()) {
            try {
                task.run();
            } catch (Throwable e) {
                System.err.println("A task failed: " + e);
            }
            Thread.interrupted(); // the next task must not see an interrupt that this one left
        }
    }

    private Runnable next() {
        lock.lock();
        try {
            if (tasks.isEmpty()) {
                workers--;
                idle.signalAll();
            }
            return tasks.poll();
        } finally {
            lock.unlock();
        }
    }

    void close() throws InterruptedException {
        lock.lock();
        try {
            while (workers > 0) {
                idle.await();
            }
        } finally {
            lock.unlock();
        }
    }
}
