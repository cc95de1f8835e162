package onsite.app.platform.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One person's kept results of one kind, by the id of their round, loop or session.
///
/// Results are only appended, and the oldest one that applies counts. So two servers agree, and so do two computers
/// after they exchange exports. A damaged row is skipped, and its result is computed again.
public final class ResultStore<T> {
    private static final Logger log = LoggerFactory.getLogger(ResultStore.class);

    private final Store store;
    private final PersonId person;
    private final JournalEntries<T> entries;

    ResultStore(Store store, Journal journal, JournalEntryKind<T> kind) {
        this.store = store;
        this.person = journal.person();
        this.entries = journal.entries(kind);
    }

    /// Oldest first.
    public List<T> all(String id) {
        return entries.cached(List.of("results", id), () -> read(id));
    }

    private List<T> read(String id) {
        return entries.all(id).stream().map(JournalEntry::body).toList();
    }

    /// Appends a result, unless one that applies is there already. If the database can't be written, as on a full
    /// disk, pages still get the result, and a later call stores it.
    ///
    /// @return the result that counts
    public T keep(String id, T result, Predicate<T> applies, Instant now) {
        try {
            return store.callInTransaction(person, () -> appendIfMissing(id, result, applies, now));
        } catch (StoreException e) {
            if (store.isInTransaction()) {
                throw e; // the caller's writes are lost, too
            }
            log.debug("can't store a result yet", e);
            return result;
        }
    }

    private T appendIfMissing(String id, T result, Predicate<T> applies, Instant now) {
        Optional<T> earlier = read(id).stream().filter(applies).findFirst();
        if (earlier.isPresent()) {
            return earlier.get();
        }
        boolean personExists = store.number("select count(*) from people where n = ?", person.n()) > 0;
        if (personExists) {
            entries.append(id, result, now);
        }
        return result;
    }
}
