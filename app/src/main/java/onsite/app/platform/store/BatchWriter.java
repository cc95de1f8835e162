package onsite.app.platform.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import onsite.app.platform.store.ImportEntryMerger.Row;
import onsite.app.platform.store.ImportReceipt.Span;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/// Writes changes to a person's journal in batches: transactions short enough for other writers to get in between. A
/// few changes make a single transaction.
final class BatchWriter {
    /// Takes about a tenth of a second to write.
    static final int CHARACTERS_MAX = 4 << 20;

    /// Each row is a round trip to PostgreSQL, and the person's other writes wait meanwhile.
    private static final int SHARED_CHARACTERS_MAX = CHARACTERS_MAX / 8;

    /// The transaction size once another thread has had to wait: a few dozen rows.
    static final int CROWDED_CHARACTERS_MAX = 32 << 10;

    /// The fixed overhead of a row, in characters.
    private static final int ROW_CHARACTERS = 500;

    /// SQLite has no wait queue: a blocked writer retries every few dozen milliseconds.
    private static final Duration PAUSE = Duration.ofMillis(40);

    private record Pending(int characters, BiConsumer<Handle, StatementCache> change) {}

    private final Store store;
    private final PersonId person;
    private final Consumer<Row> meanwhile;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private final List<Span> spans = new ArrayList<>();
    private long characters;
    private boolean begun;
    private boolean crowded;

    /// The newest entry that this has seen.
    private long seen;

    /// Create it before you read the journal, so that you miss no entry.
    ///
    /// @param meanwhile receives the entries that others add concurrently for this person, such as a second import
    ///     of the same file, before the next change is written
    BatchWriter(Store store, PersonId person, Consumer<Row> meanwhile) {
        this.store = store;
        this.person = person;
        this.meanwhile = meanwhile;
        // Without the lock, this person could have an uncommitted entry below somebody else's committed one.
        this.seen = store.isShared() ? store.write(person, BatchWriter::newest) : store.read(BatchWriter::newest);
    }

    /// @param size the characters that it writes
    /// @param change is written atomically
    void add(int size, BiConsumer<Handle, StatementCache> change) {
        if (characters >= (store.isShared() ? SHARED_CHARACTERS_MAX : CHARACTERS_MAX)) {
            write();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        pending.add(new Pending(size + ROW_CHARACTERS, change));
        characters += size + ROW_CHARACTERS;
    }

    /// Adds an entry as it is. Call it inside a change.
    void insert(StatementCache statements, Row row) {
        statements.run(
                "insert into entries (person, kind, id, body, at) values (?, ?, ?, ?, ?)",
                Arrays.<@Nullable Object>asList(person.n(), row.kind(), row.id(), row.body(), row.at()));
    }

    /// Flushes the pending changes.
    ///
    /// @throws StoreException that reports a partial import if earlier batches were written
    void write() {
        try {
            while (!pending.isEmpty()) {
                Span span = store.write(person, this::writeSome);
                remember(span);
                seen = span.last();
                begun = true;
            }
        } catch (DiskFullException | StoreBusyException e) {
            throw begun
                    ? new StoreException(
                            "The import stopped partway, because "
                                    + (e instanceof DiskFullException
                                            ? "the disk is full. Free some space, and"
                                            : "another Onsite kept writing to the database. Wait a moment, and")
                                    + " run it again to add the rest.",
                            e)
                    : e;
        }
        characters = 0;
    }

    private void remember(Span span) {
        boolean continues = !spans.isEmpty() && spans.getLast().last() == span.after();
        spans.add(continues ? new Span(spans.removeLast().after(), span.last()) : span);
    }

    /// The entries that this has written.
    List<Span> spans() {
        return spans;
    }

    private Span writeSome(Handle handle) {
        long before = newest(handle);
        entries(handle, person, seen).forEach(meanwhile);
        try (var statements = new StatementCache(handle)) {
            long written = 0;
            while (!pending.isEmpty() && (!crowded || written < CROWDED_CHARACTERS_MAX)) {
                Pending next = pending.remove();
                next.change().accept(handle, statements);
                written += next.characters();
                crowded |= store.hasWaitingWriter(person);
            }
        }
        return new Span(before, newest(handle));
    }

    /// The number of the person's newest entry with this row's kind and id. Call it inside a change.
    long numberOf(Handle handle, Row row) {
        String query = "select max(n) from entries where person = ? and kind = ? and id = ?";
        return handle.select(query, person.n(), row.kind(), row.id())
                .mapTo(Long.class)
                .one();
    }

    /// Anybody's newest entry. Under a person's lock, it separates that person's earlier entries from their later ones.
    private static long newest(Handle handle) {
        return handle.createQuery("select coalesce(max(n), 0) from entries")
                .mapTo(Long.class)
                .one();
    }

    /// A person's entries after the one with this number, in the order in which they were added.
    static List<Row> entries(Handle handle, PersonId person, long after) {
        return handle.select(
                        "select kind, id, body, at from entries where person + 0 = ? and n > ? order by n",
                        person.n(),
                        after)
                .map((row, _) -> new Row(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)))
                .list();
    }
}
