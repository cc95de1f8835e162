package onsite.systems.blocks.database;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// Writes the values of many callers in one transaction ("group commit").
///
/// While one batch is being written, new values queue up for the next one. So batches grow when the database gets slow,
/// and nobody waits for a timer when it isn't. A caller returns once its value is stored: unlike a write-behind buffer,
/// this loses nothing in a crash.
///
/// The price: if one value can't be stored, its whole batch fails.
public final class GroupCommit<T> {
    private record Waiting<T>(T value, CompletableFuture<Void> stored) {}

    private final Queue<Waiting<T>> queue = new ConcurrentLinkedQueue<>();
    private final ReentrantLock writing = new ReentrantLock();
    private final Consumer<List<T>> write;

    /// @param write stores all values, or throws and stores none
    public GroupCommit(Consumer<List<T>> write) {
        this.write = write;
    }

    /// Returns once the value is stored.
    public void store(T value) {
        var mine = new Waiting<>(value, new CompletableFuture<Void>());
        queue.add(mine);
        writing.lock();
        try {
            // The first thread to get the lock writes for all waiting ones. The others find their value stored.
            if (!mine.stored.isDone()) {
                writeAll();
            }
        } finally {
            writing.unlock();
        }
        mine.stored.join();
    }

    private void writeAll() {
        var batch = new ArrayList<Waiting<T>>();
        for (var next = queue.poll(); next != null; next = queue.poll()) {
            batch.add(next);
        }
        try {
            write.accept(batch.stream().map(Waiting::value).toList());
            batch.forEach(each -> each.stored.complete(null));
        } catch (RuntimeException | Error e) { // or the others would wait forever
            batch.forEach(each -> each.stored.completeExceptionally(e));
        }
    }
}
