package onsite.app.platform.store.database;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.store.WriteScope;

/// Queues this process's writers before they take a connection, so that waiting writers can't exhaust the pool.
/// [DatabaseDialect#lock] then excludes conflicting writers in all processes. Thread-safe.
public final class WriteLocks {
    private final ScopedValue<WriteScope> held = ScopedValue.newInstance();
    private final Function<WriteScope, ReentrantLock> locks;
    private final Semaphore connections;

    private WriteLocks(Function<WriteScope, ReentrantLock> locks, int writersMax) {
        this.locks = locks;
        this.connections = new Semaphore(writersMax, true);
    }

    static WriteLocks oneWriter() {
        var lock = new ReentrantLock(true);
        return new WriteLocks(_ -> lock, 1);
    }

    /// A scope's lock exists for as long as a thread holds it or waits for it.
    static WriteLocks perScope(int writersMax) {
        LoadingCache<WriteScope, ReentrantLock> locks =
                Caffeine.newBuilder().weakValues().build(_ -> new ReentrantLock(true));
        return new WriteLocks(locks::get, writersMax);
    }

    /// The scope of this thread's transaction.
    public Optional<WriteScope> held() {
        return held.isBound() ? Optional.of(held.get()) : Optional.empty();
    }

    public boolean hasWaitingWriter(WriteScope scope) {
        return locks.apply(scope).hasQueuedThreads();
    }

    /// Not reentrant: check [#held] first.
    public <T> T callLocked(WriteScope scope, Supplier<T> transaction) {
        ReentrantLock lock = locks.apply(scope);
        lock.lock();
        try {
            connections.acquireUninterruptibly();
            try {
                return ScopedValue.where(held, scope).call(transaction::get);
            } finally {
                connections.release();
            }
        } finally {
            lock.unlock();
        }
    }
}
