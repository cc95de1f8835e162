package onsite.runner;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntConsumer;

/// A semaphore with one permit per worker, whose waiters are ordered by a [RoundRobinUserQueue]. Thread-safe.
final class PriorityWorkerSemaphore {
    private final RoundRobinUserQueue<CountDownLatch> queue = new RoundRobinUserQueue<>();
    private int free;

    PriorityWorkerSemaphore(int count) {
        this.free = count;
    }

    /// Acquires a permit, which [#release] releases.
    ///
    /// @param waits receives the queue position, unless a permit is free
    void acquire(String owner, IntConsumer waits) throws InterruptedException {
        var turn = new CountDownLatch(1);
        queue.add(owner, turn);
        admit();
        try {
            if (turn.getCount() > 0) {
                waits.accept(queue.ahead(turn));
            }
            turn.await();
        } catch (InterruptedException | RuntimeException e) {
            if (!queue.remove(turn)) {
                release(); // it was admitted in the meantime
            }
            throw e;
        }
    }

    private synchronized void admit() {
        while (free > 0) {
            Optional<CountDownLatch> next = queue.next();
            if (next.isEmpty()) {
                notifyAll();
                return;
            }
            free--;
            next.get().countDown();
        }
    }

    synchronized void release() {
        free++;
        admit();
    }

    /// Waits until a permit is free and nobody is queued.
    synchronized void awaitIdle() throws InterruptedException {
        while (free == 0 || queue.size() > 0) {
            wait();
        }
    }

    boolean someoneWaits() {
        return queue.size() > 0;
    }
}
