package onsite.app.platform.store.database;

import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalSchema;
import onsite.app.platform.store.StoreUnusableException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Handle;

/// Detects a database written by a newer Onsite. This version would hide the data it doesn't understand, leave it out
/// of exports, and overwrite it.
///
/// The schema version decides, because it goes up whenever a record changes. As a safety net, this also looks for
/// unknown kinds, and for unknown fields in the latest entries of each kind.
final class NewerVersionCheck {
    private static final int LATEST = 20;

    private NewerVersionCheck() {}

    /// @throws StoreUnusableException if the tables are newer than ours
    static void refuse(Path database, String version) {
        if (new BigDecimal(version).compareTo(new BigDecimal(Migrations.NEWEST)) > 0) {
            throw StoreUnusableException.newer(database, "its format is " + version + ", not " + Migrations.NEWEST);
        }
    }

    /// @return a description of the first unknown kind or field among the entries
    static Optional<String> sign(Handle handle) {
        // A loose index scan: jumps from kind to kind, however many entries there are.
        record TypeSection(long person, String kind) {}
        return handle
                .createQuery("with recursive kinds (person, kind) as ("
                        + "select p.n, (select min(kind) from entries where person = p.n) from people p"
                        + " union all select k.person, (select min(kind) from entries e"
                        + " where e.person = k.person and e.kind > k.kind)"
                        + " from kinds k where k.kind is not null)"
                        + " select person, kind from kinds where kind is not null")
                .map((row, _) -> new TypeSection(row.getLong(1), row.getString(2)))
                .list()
                .stream()
                .flatMap(each -> sign(handle, each.person(), each.kind()).stream())
                .findFirst();
    }

    private static Optional<String> sign(Handle handle, long person, String word) {
        if (JournalSchema.INSTALLED.kinds().stream()
                .noneMatch(kind -> kind.word().equals(word))) {
            return Optional.of("it has entries of the unknown kind " + DisplaySanitizer.quoted(word));
        }
        return handle
                .select(
                        "select body from entries where person = ? and kind = ?"
                                + " and body is not null order by n desc limit "
                                + LATEST,
                        person,
                        word)
                .map((row, _) -> row.getString(1))
                .list()
                .stream()
                .flatMap(body -> unknownField(JournalEntryKind.named(word), body).stream())
                .findFirst()
                .map(field ->
                        "its %s entries have the unknown field %s".formatted(word, DisplaySanitizer.quoted(field)));
    }

    private static Optional<String> unknownField(JournalEntryKind<?> kind, String body) {
        try {
            kind.check(body);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return e.getCause() instanceof UnrecognizedPropertyException unknown
                    ? Optional.of(unknown.getPropertyName())
                    : Optional.empty(); // damaged, and skipped by whoever reads it
        }
    }
}
