package onsite.app.platform.store;

import onsite.app.platform.store.erasure.ErasureLog;
import onsite.app.platform.store.erasure.Trash;
import onsite.app.platform.store.export.ImportLog;

/// The single entry point to all of one person's stored data.
public final class Journal {

    /// Steps from kind to kind, so that the index can answer without a scan.
    private static final String NEWEST = """
            with recursive kinds (kind) as (
                select min(kind) from entries where person = :person
                union all
                select (select min(kind) from entries where person = :person and kind > k.kind)
                from kinds k where k.kind is not null)
            select coalesce(max((select max(n) from entries e where e.person = :person and e.kind = k.kind)), 0)
            from kinds k""";

    private final Store store;
    private final PersonId person;

    Journal(Store store, PersonId person) {
        this.store = store;
        this.person = person;
    }

    public Store store() {
        return store;
    }

    public <T> ResultStore<T> results(JournalEntryKind<T> kind) {
        return new ResultStore<>(store, this, kind);
    }

    public PersonId person() {
        return person;
    }

    public <T> JournalEntries<T> entries(JournalEntryKind<T> kind) {
        return new JournalEntries<>(store, person, kind);
    }

    public TimeZoneLog zones() {
        return new TimeZoneLog(this);
    }

    public ImportLog imports() {
        return new ImportLog(store, this);
    }

    public Trash trash() {
        return new Trash(store, this);
    }

    public ErasureLog erasures() {
        return new ErasureLog(store, this);
    }

    public SubmissionHistory history() {
        return new SubmissionHistory(store, person);
    }

    public DraftStore drafts() {
        return new DraftStore(store, person);
    }

    /// The sequence number of this person's newest entry, from any process. A key for a [SingleEntryCache].
    public long newest() {
        return store.cache()
                .stamp(
                        person,
                        "entries",
                        () -> store.read(handle -> handle.createQuery(NEWEST)
                                .bind("person", person.n())
                                .mapTo(Long.class)
                                .one()));
    }

    /// Runs `changes` in one transaction, which may only write this person's data.
    public void inTransaction(Runnable changes) {
        store.inTransaction(person, changes);
    }
}
