package onsite.app.platform.store;

import java.util.concurrent.locks.ReentrantLock;

/// Runs heavy tasks one at a time, in FIFO order, on the caller's thread. Under any load, they use one core and at most
/// one connection, and leave the rest to pages and saves.
///
/// Give each kind of task its own instance, so that a simulation never waits for an import. Thread-safe.
public final class SerialTaskRunner {
    private final ReentrantLock turn = new ReentrantLock(true);

    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        T run() throws E;
    }

    /// Waits for earlier callers, then runs the work. Don't call it inside a transaction.
    public <T, E extends Exception> T inTurn(Work<T, E> work) throws E {
        turn.lock();
        try {
            return work.run();
        } finally {
            turn.unlock();
        }
    }
}
