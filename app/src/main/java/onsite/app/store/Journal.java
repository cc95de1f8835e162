package onsite.app.store;

import java.util.List;
import java.util.stream.Collectors;

/// The single entry point to all of one person's stored data.
public final class Journal {
    /// Queries each kind separately, so that the index can answer without a scan.
    private static final String NEWEST = Kind.all().stream()
            .map(kind -> "('" + kind.word() + "')")
            .collect(Collectors.joining(
                    ", ",
                    "with kinds (kind) as (values ",
                    ") select coalesce(max((select max(n) from entries e where"
                            + " e.person = :person and e.kind = k.kind)), 0) from kinds k"));

    private final Store store;
    private final Person person;

    Journal(Store store, Person person) {
        this.store = store;
        this.person = person;
    }

    public Person person() {
        return person;
    }

    public <T> Entries<T> entries(Kind<T> kind) {
        return new Entries<>(store, person, kind);
    }

    public DoneLog done() {
        return new DoneLog(store, this);
    }

    public ZoneLog zones() {
        return new ZoneLog(this);
    }

    public InterviewLog interviews() {
        return new InterviewLog(store, this);
    }

    public SessionLog sessions() {
        return new SessionLog(store, this);
    }

    /// @param kind [Kind#NEGOTIATION] or [Kind#DESIGN_INTERVIEW]
    public TalkLog talks(Kind<Kind.Fields> kind) {
        return new TalkLog(store, entries(kind));
    }

    public Transcripts transcripts() {
        return new Transcripts(store, this);
    }

    public Applications applications() {
        return new Applications(store, this);
    }

    public SubmissionHistory history() {
        return new SubmissionHistory(store, person);
    }

    public PracticeLog practice() {
        return new PracticeLog(store, person);
    }

    public Drafts drafts() {
        return new Drafts(store, person);
    }

    /// The sequence number of this person's newest entry, from any process. A key for a [Memo].
    public long newest() {
        return store.cache().get(List.of(person, "entries"), this::readNewest);
    }

    private long readNewest() {
        return store.read(handle -> handle.createQuery(NEWEST)
                .bind("person", person.n())
                .mapTo(Long.class)
                .one());
    }

    /// Runs `changes` in one transaction.
    public void together(Runnable changes) {
        store.together(changes);
    }
}
