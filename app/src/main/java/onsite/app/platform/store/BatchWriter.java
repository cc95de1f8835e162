package onsite.app.platform.store;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/// Writes many rows to a person's journal in one transaction, and prepares each statement only once.
public record BatchWriter(Handle handle, PersonId person, StatementCache statements) {
    /// Read the journal inside `changes`, so that nobody writes in between.
    public static <T> T write(Store store, PersonId person, Function<BatchWriter, T> changes) {
        return store.write(person, handle -> {
            try (var statements = new StatementCache(handle)) {
                return changes.apply(new BatchWriter(handle, person, statements));
            }
        });
    }

    /// Adds entries as they are.
    public static void insert(Store store, PersonId person, List<EntryRow> rows) {
        var _ = write(store, person, batch -> {
            rows.forEach(batch::insert);
            return rows;
        });
    }

    public void insert(EntryRow row) {
        statements.run(
                "insert into entries (person, kind, id, body, at) values (?, ?, ?, ?, ?)",
                Arrays.<@Nullable Object>asList(person.n(), row.kind(), row.id(), row.body(), row.at()));
    }

    /// The number of the person's newest entry with this row's kind and id.
    public long numberOf(EntryRow row) {
        String query = "select max(n) from entries where person = ? and kind = ? and id = ?";
        return handle.select(query, person.n(), row.kind(), row.id())
                .mapTo(Long.class)
                .one();
    }

    /// The number of anybody's newest entry. It separates the person's earlier entries from their later ones.
    public long newest() {
        return handle.createQuery("select coalesce(max(n), 0) from entries")
                .mapTo(Long.class)
                .one();
    }
}
