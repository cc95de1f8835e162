package onsite.app.platform.store.erasure;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalSchema;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;

/// Deletes and restores one person's [Erasable] things.
///
/// A single entry, such as a story, gets a tombstone. Whatever has many rows, such as a round, moves to the *bin*: a
/// second journal that only this class and [ErasureLog] read. So no page or export has to skip those rows.
public final class Trash {
    /// An SQL query for the numbers of all bins.
    public static final String BINS = "(select n from people where name like 'trash of %')";

    private final Store store;
    private final Journal journal;

    public Trash(Store store, Journal journal) {
        this.store = store;
        this.journal = journal;
    }

    static String binName(PersonId owner) {
        return "trash of " + owner.n();
    }

    Optional<PersonId> bin() {
        return store.value(Long.class, "select n from people where name = ?", binName(journal.person()))
                .map(PersonId::new);
    }

    /// An SQL list of the person and their bin.
    public String withBin() {
        return "(" + journal.person().n() + bin().map(bin -> ", " + bin.n()).orElse("") + ")";
    }

    /// What isn't in the Trash, newest first.
    public List<Erasable> outside() {
        return newestFirst(all(journal.person(), Erasable.Type.values()).filter(thing -> !thing.deleted()));
    }

    /// Newest first.
    public List<Erasable> contents() {
        return contentsOf(Erasable.Type.values());
    }

    /// Newest first.
    public List<Erasable> contents(Erasable.Type type) {
        return contentsOf(type);
    }

    private List<Erasable> contentsOf(Erasable.Type... types) {
        return newestFirst(Stream.concat(all(journal.person(), types).filter(Erasable::deleted), inBin(types)));
    }

    private Stream<Erasable> inBin(Erasable.Type... types) {
        return bin().stream()
                .flatMap(bin -> all(bin, types))
                .filter(thing -> isMoved(thing.type()))
                .map(thing -> new Erasable(thing.type(), thing.id(), thing.name(), true, thing.at()));
    }

    ErasureMarkers markersInBin() {
        return new ErasureMarkers(store, journal, list(bin().orElseThrow()));
    }

    private static List<Erasable> newestFirst(Stream<Erasable> things) {
        return things.sorted(Comparator.comparing(Erasable::at).reversed().thenComparing(Erasable::id))
                .toList();
    }

    private Stream<Erasable> all(PersonId person, Erasable.Type... types) {
        ErasableFinder finder = finder(person);
        return Stream.of(types).flatMap(finder::all);
    }

    private ErasableFinder finder(PersonId person) {
        return new ErasableFinder(store, journal, list(person));
    }

    private static String list(PersonId person) {
        return "(" + person.n() + ")";
    }

    /// Something that isn't in the Trash. For a round in a loop, or a retry, it's what that belongs to.
    public Optional<Erasable> findOutside(Erasable.Type type, String id) {
        return find(finder(journal.person()), type, id).filter(thing -> !thing.deleted());
    }

    private static Optional<Erasable> find(ErasableFinder finder, Erasable.Type type, String id) {
        String wanted = type == Erasable.Type.ROUND ? finder.rounds().first(id) : id;
        return finder.all(type).filter(thing -> thing.id().equals(wanted)).findFirst();
    }

    /// Does nothing unless [#findOutside] finds it.
    public void delete(Erasable.Type type, String id, Instant now) {
        journal.inTransaction(() -> findOutside(type, id).ifPresent(thing -> {
            if (isMoved(type)) {
                move(thing, journal.person(), store.person(binName(journal.person()), now), now);
            } else {
                JournalSchema.INSTALLED.tombstones(type).delete(journal, thing, now);
            }
        }));
    }

    /// Does nothing if it isn't in the Trash. An undone import stays there.
    ///
    /// @return false if there's no room for it
    public boolean restore(Erasable.Type type, String id, Instant now) {
        return store.callInTransaction(journal.person(), () -> {
            bin().filter(_ -> isMoved(type))
                    .ifPresent(bin ->
                            find(finder(bin), type, id).ifPresent(thing -> move(thing, bin, journal.person(), now)));
            return find(finder(journal.person()), type, id)
                    .filter(thing -> thing.deleted() && type != Erasable.Type.IMPORT)
                    .map(thing -> JournalSchema.INSTALLED.tombstones(type).restore(journal, thing, now))
                    .orElse(true);
        });
    }

    /// Restores what has moved to the bin since a backup was made.
    ///
    /// @return how many things came back
    public int undelete(Trash backup, Instant now) {
        List<Erasable> saved = backup.outside();
        List<Erasable> returning = inBin(Erasable.Type.values())
                .filter(thing -> saved.stream()
                        .anyMatch(
                                each -> each.type() == thing.type() && each.id().equals(thing.id())))
                .toList();
        returning.forEach(thing -> restore(thing.type(), thing.id(), now));
        return returning.size();
    }

    private void move(Erasable thing, PersonId from, PersonId to, Instant now) {
        EntryRow marker = new ErasureMarkers(store, journal, list(from)).itself(thing, now);
        ErasureFilter filter = ErasureFilter.of(List.of(marker));
        int revisions = store.write(journal.person(), handle -> {
            CoveredRows rows = CoveredRows.find(handle, list(from), filter, filter::coversDraft);
            rows.moveTo(to);
            return rows.revisions();
        });
        journal.erasures().noteChange(revisions, now);
    }

    static boolean isMoved(Erasable.Type type) {
        return switch (type) {
            case ROUND, CODE, CONVERSATION, APPLICATION, NEGOTIATION, PREFERENCES, SIGNATURE, PLAN, DRAFT -> true;
            case NOTE, COMMENT, LIST, QUESTION, PROBLEM, DESIGN, EXERCISE, DECK, CARD, STORY, WIN, OFFER, PAY, IMPORT ->
                false;
        };
    }
}
