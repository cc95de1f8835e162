package onsite.app.store;

import java.util.concurrent.locks.ReentrantLock;

/// Runs one kind of heavy work one at a time, in order of arrival. However many people ask for it,
/// it takes one core and at most one connection, and leaves the rest to pages and saves.
///
/// Give each kind its own, so that a simulation never waits for an import. Thread-safe.
public final class Turns {
    private final ReentrantLock turn = new ReentrantLock(true);

    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        T run() throws E;
    }

    /// Waits for the work of those who came earlier. Don't call it inside a transaction.
    public <T, E extends Exception> T inTurn(Work<T, E> work) throws E {
        turn.lock();
        try {
            return work.run();
        } finally {
            turn.unlock();
        }
    }
}
