package onsite.workshop;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntConsumer;

/// Lets as many work at once as there are workers. The others wait in a queue. Thread-safe.
final class Workers {
    private final WorkQueue<CountDownLatch> queue;
    private int free;

    Workers(int count, WorkQueue<CountDownLatch> queue) {
        this.free = count;
        this.queue = queue;
    }

    /// Waits for a worker, which [#leave] gives back.
    ///
    /// @param waits told how many go first, unless a worker is free
    void take(String owner, IntConsumer waits) throws InterruptedException {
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
                leave(); // it was admitted in the meantime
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

    synchronized void leave() {
        free++;
        admit();
    }

    /// Waits until a worker has nothing to do.
    synchronized void awaitIdle() throws InterruptedException {
        while (free == 0 || queue.size() > 0) {
            wait();
        }
    }

    boolean someoneWaits() {
        return queue.size() > 0;
    }
}
