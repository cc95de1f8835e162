package onsite.systems.blocks.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;

/// Serializes writes to SQLite, which allows one writer at a time.
///
/// SQLite makes other writers sleep and retry, so on a busy server, some would starve. Here, processes wait for a file
/// lock instead: the operating system wakes them up, and frees the lock if its owner is killed. All waiting threads of
/// a process then share one commit. Each change has a savepoint, so one that fails doesn't roll back the others.
final class SerializedWriter implements AutoCloseable {
    private record Change<T>(Handle db, HandleCallback<T, RuntimeException> work, CompletableFuture<T> result) {
        void run(Handle shared) {
            result.complete(work.withHandle(shared));
        }
    }

    private static final Sql SAVEPOINT = new Sql("SAVEPOINT change");
    private static final Sql UNDO = new Sql("ROLLBACK TO change");
    private static final Sql RELEASE = new Sql("RELEASE change");

    private final GroupCommit<Change<?>> commits = new GroupCommit<>(this::commit);
    private final FileChannel turn;

    SerializedWriter(Path lock) throws IOException {
        turn = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /// Returns once the change is committed. It may run on another thread and another connection.
    <T> T write(Handle db, HandleCallback<T, RuntimeException> work) {
        var change = new Change<>(db, work, new CompletableFuture<T>());
        try {
            commits.store(change);
            return change.result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private void commit(List<Change<?>> changes) {
        try (FileLock _ = turn.lock()) {
            changes.getFirst().db.useTransaction(db -> {
                if (changes.size() == 1) {
                    changes.getFirst().run(db);
                } else {
                    changes.forEach(change -> runOrUndo(change, db));
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void runOrUndo(Change<?> change, Handle db) {
        SAVEPOINT.execute(db);
        try {
            change.run(db);
        } catch (RuntimeException e) {
            UNDO.execute(db); // if SQLite has given up the whole transaction, this fails them all
            change.result.completeExceptionally(e);
        }
        RELEASE.execute(db);
    }

    @Override
    public void close() {
        try {
            turn.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
