package onsite.app.platform.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.app.platform.store.erasure.Erasure;
import onsite.app.platform.store.export.MergeUndo;
import onsite.app.platform.text.RecordJson;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jspecify.annotations.Nullable;

/// One person's append-only journal entries of one kind.
///
/// For most kinds, the newest row for an id wins: use [#put], [#remove] and [#current]. For others, an id names an
/// event stream, such as an interview, and every row counts: use [#append] and [#all].
///
/// Timestamps for an id always increase, even if the clock was set back. So two computers that exchange their rows
/// converge.
public final class JournalEntries<T> {

    private static final String IN_ORDER = "order by at, n";

    private final Store store;
    private final PersonId person;
    private final JournalEntryKind<T> kind;

    JournalEntries(Store store, PersonId person, JournalEntryKind<T> kind) {
        this.store = store;
        this.person = person;
        this.kind = kind;
    }

    public PersonId person() {
        return person;
    }

    /// @param body empty for a tombstone
    public record Row<T>(String id, Optional<T> body, Instant at) {}

    /// The entries that weren't removed, in the order in which they were first added. Cached until a row is added.
    public List<JournalEntry<T>> current() {
        return cached("current", () -> current(rows(IN_ORDER, Map.of())));
    }

    /// The current entries whose ids begin with a prefix. Parses no other rows.
    ///
    /// @param prefix without `%` and `_`
    public List<JournalEntry<T>> current(String prefix) {
        return current(rows("and id like :ids " + IN_ORDER, Map.of("ids", prefix + "%")));
    }

    private List<JournalEntry<T>> current(List<Row<T>> rows) {
        return newest(rows).values().stream().filter(entry -> !entry.removed()).toList();
    }

    /// Caches a value derived from these rows alone, until a row is added.
    ///
    /// @param name the cache key within this kind
    public <R> R cached(Object name, Supplier<R> compute) {
        return store.cache().get(person, List.of(kind.word(), kind.type(), name), this::newest, compute);
    }

    /// Also finds removed entries.
    public Optional<JournalEntry<T>> find(String id) {
        return Optional.ofNullable(newest(rows(id)).get(id));
    }

    /// The current value of a kind that has one entry per person.
    public Optional<T> only() {
        return cached("only", () -> find("").filter(entry -> !entry.removed()).map(JournalEntry::body));
    }

    /// Everything that the person wrote under an id, oldest first.
    public List<JournalEntry<T>> all(String id) {
        return rows(id).stream()
                .flatMap(
                        row -> row.body().map(body -> new JournalEntry<>(id, body, false, row.at(), row.at())).stream())
                .toList();
    }

    /// The value that an id had at a time, or else its first one, even if it was removed since.
    public Optional<T> versionAt(String id, Instant time) {
        List<JournalEntry<T>> versions = all(id);
        return versions.reversed().stream()
                .filter(version -> !version.at().isAfter(time))
                .findFirst()
                .or(() -> versions.stream().findFirst())
                .map(JournalEntry::body);
    }

    private static <T> Map<String, JournalEntry<T>> newest(List<Row<T>> rows) {
        Map<String, JournalEntry<T>> newest = new LinkedHashMap<>();
        for (Row<T> row : rows) {
            @Nullable JournalEntry<T> before = newest.get(row.id());
            row.body()
                    .or(() -> Optional.ofNullable(before).map(JournalEntry::body))
                    .ifPresent(body -> newest.put(
                            row.id(),
                            new JournalEntry<>(
                                    row.id(),
                                    body,
                                    row.body().isEmpty(),
                                    before == null ? row.at() : before.addedAt(),
                                    row.at())));
        }
        return newest;
    }

    private List<Row<T>> rows(String id) {
        return rows("and id = :id " + IN_ORDER, Map.of("id", id));
    }

    public List<Row<T>> rows(String condition, Map<String, ?> values) {
        List<Row<T>> rows = new ArrayList<>();
        each(condition, values, rows::add);
        return rows;
    }

    /// Streams the matching rows one at a time.
    public void each(String condition, Map<String, ?> values, Consumer<Row<T>> taker) {
        store.read(handle -> {
            LenientRowReader.each(query(handle, condition, values), this::row, taker);
            return true;
        });
    }

    /// Stops at the first row that matches.
    public Optional<Row<T>> first(String condition, Map<String, ?> values, Predicate<Row<T>> suits) {
        return store.read(handle -> {
            try (Stream<Row<T>> rows = LenientRowReader.stream(query(handle, condition, values), this::row)) {
                return rows.filter(suits).findFirst();
            }
        });
    }

    private Query query(Handle handle, String condition, Map<String, ?> values) {
        return handle.createQuery(
                        "select id, body, at from entries where person = :person and kind = :kind " + condition)
                .bind("person", person.n())
                .bind("kind", kind.word())
                .bindMap(values)
                .setFetchSize(10_000);
    }

    /// Without jdbi's mappers, which take longer than the query when there are many rows.
    private Row<T> row(ResultSet row) throws SQLException {
        return new Row<>(
                row.getString(1),
                Optional.ofNullable(row.getString(2)).map(kind::read),
                RecordJson.time(row.getLong(3)));
    }

    /// The sequence number of the newest row, or of a later [Erasure], which may have deleted rows.
    public long newest() {
        String ofKind = "select max(n) as n from entries where person = ? and kind = ?";
        String query = "select coalesce(max(n), 0) from (" + ofKind + " union all " + ofKind + ") newest";
        return store.cache()
                .stamp(
                        person,
                        List.of(kind.word()),
                        () -> store.number(query, person.n(), kind.word(), person.n(), Erasure.KIND.word()));
    }

    /// The number of rows. Unlike [#newest], it survives a move to another computer.
    public int count() {
        return (int)
                store.number("select count(*) from entries where person = ? and kind = ?", person.n(), kind.word());
    }

    /// Inserts or replaces an entry. Does nothing if the value is unchanged.
    public void put(String id, T body, Instant at) {
        store.inTransaction(person, () -> {
            if (find(id).filter(old -> !old.removed() && old.body().equals(body))
                    .isEmpty()) {
                add(id, Optional.of(body), at);
            }
        });
    }

    /// Adds those whose ids were never used, or only by an import that was undone.
    ///
    /// @param bodies by id
    /// @return those that it added
    public List<T> addMissing(Map<String, T> bodies, Instant at) {
        return BatchWriter.write(store, person, batch -> addMissing(batch, bodies, at));
    }

    private List<T> addMissing(BatchWriter batch, Map<String, T> bodies, Instant at) {
        Set<String> used = new HashSet<>();
        Set<Instant> undos = store.journal(person).imports().undoTimes();
        each(MergeUndo.PORTABLE + IN_ORDER, Map.of(), row -> {
            if (row.body().isEmpty() && undos.contains(row.at())) {
                used.remove(row.id());
            } else {
                used.add(row.id());
            }
        });
        List<T> added = new ArrayList<>();
        bodies.forEach((id, body) -> {
            if (used.add(id)) {
                batch.insert(new EntryRow(kind.word(), id, kind.write(body), at.toEpochMilli()));
                added.add(body);
            }
        });
        return added;
    }

    /// Sets the value of a kind that has one entry per person.
    public void put(T body, Instant at) {
        put("", body, at);
    }

    /// Does nothing if it isn't there.
    public void remove(String id, Instant at) {
        store.inTransaction(person, () -> {
            if (find(id).filter(old -> !old.removed()).isPresent()) {
                add(id, Optional.empty(), at);
            }
        });
    }

    /// Undoes [#remove].
    public void restore(String id, Instant at) {
        find(id).ifPresent(entry -> put(id, entry.body(), at));
    }

    /// Appends an event, without replacing earlier ones.
    ///
    /// @return the time that was stored
    public Instant append(String id, T body, Instant at) {
        return add(id, Optional.of(body), at);
    }

    private Instant add(String id, Optional<T> body, Instant now) {
        // Also later than the id's erasure, or imports would take the new row for an erased one.
        String times = "select at from entries where person = ? and kind = ? and id = ?";
        String earliest = "select coalesce(max(at), -1) + 1 from (" + times + " union all " + times + ") times";
        String marker = Erasure.id(kind.word(), id);
        String insert = "insert into entries (person, kind, id, body, at) values (?, ?, ?, ?, ?)";
        return store.callInTransaction(person, () -> {
            long next = Math.max(
                    store.number(earliest, person.n(), kind.word(), id, person.n(), Erasure.KIND.word(), marker),
                    now.toEpochMilli());
            long at = Math.min(next, RecordJson.TIME_END.toEpochMilli() - 1);
            store.update(
                    insert, person.n(), kind.word(), id, body.map(kind::write).orElse(null), at);
            return Instant.ofEpochMilli(at);
        });
    }
}
