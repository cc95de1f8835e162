package onsite.app.platform.store.database;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.app.platform.store.ColumnCodecs;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.StatementCache;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.export.ArchiveTable;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.result.RowView;
import org.jspecify.annotations.Nullable;

/// Fills a new database with the rows that [SqlitePageScanner] finds in a damaged one. The number and the
/// types of its values tell which table a row belongs to.
final class CorruptDatabaseSalvager {
    private static final List<String> TABLES = List.of("people", "entries", "submissions", "judgements", "drafts");

    /// Flyway's table has this many columns. The second is the version, and the fifth its SQL file or Java class.
    private static final int HISTORY_COLUMNS = 10;

    private final Handle to;
    private final StatementCache statements;
    private final Map<String, List<Column>> tables = new LinkedHashMap<>();
    private int version;

    /// @param rowid whether the column is the row's number, which SQLite stores elsewhere
    private record Column(boolean text, boolean required, boolean rowid) {
        boolean fits(@Nullable Object value) {
            return value == null ? rowid || !required : !rowid && text == value instanceof String;
        }
    }

    private CorruptDatabaseSalvager(Handle to) {
        this.to = to;
        this.statements = new StatementCache(to);
        for (String table : TABLES) {
            tables.put(
                    table,
                    to.select("select name, type, \"notnull\" from pragma_table_info(?)", table)
                            .map((row, _) -> new Column(
                                    row.getString(2).equalsIgnoreCase("text"),
                                    row.getBoolean(3),
                                    row.getString(1).equals("n")))
                            .list());
        }
    }

    /// Leaves the damaged file as it is. No [Store] of this process may have it open.
    ///
    /// @param target doesn't exist yet
    /// @throws StoreException if its format is too old or too new
    static DataLossReport copy(Path damaged, Path target, Migrations migrations) throws IOException {
        Store.open(target, migrations).close();
        try (Handle to =
                ColumnCodecs.register(Jdbi.create("jdbc:sqlite:" + target)).open()) {
            return DataLossReport.of(
                    damaged, to.inTransaction(_ -> new CorruptDatabaseSalvager(to).fill(damaged, migrations)));
        } catch (JdbiException e) {
            throw DiskFullException.caused(e) ? new DiskFullException(target, e) : e;
        }
    }

    /// @return the rows of the damaged file that were rescued. A conversion adds and removes rows, which doesn't count.
    private Set<DataLossReport.Key> fill(Path damaged, Migrations migrations) throws IOException {
        try (var pages = new SqlitePageScanner(damaged);
                statements) {
            pages.each(this::add);
        }
        NewerVersionCheck.refuse(damaged, String.valueOf(version));

        to.execute("insert or ignore into people select person, 'person ' || person, 0 from (select"
                + " person from entries union select person from submissions union select"
                + " person from drafts)");
        Set<DataLossReport.Key> rescued = DataLossReport.keys(to);
        migrations.convertRescued(to.getConnection(), version);
        Set<DataLossReport.Key> dropped = DataLossReport.keys(to);
        ArchiveTable.ALL.forEach(this::dropUnreadable);
        to.execute("delete from judgements where submission not in (select id from submissions)");
        dropped.removeAll(DataLossReport.keys(to));
        rescued.removeAll(dropped);
        boolean noEntries =
                to.select("select 1 from entries limit 1").mapToMap().list().isEmpty();
        if (0 < version && !Migrations.hasJournal(version) && noEntries) {
            throw new StoreException(damaged
                    + " is damaged, and its format is too old to recover. Move it to another"
                    + " folder, then restore a backup or import an export.");
        }
        return rescued;
    }

    private void add(SqlitePageScanner.Row row) {
        List<@Nullable Object> values = row.values();
        if (values.size() == HISTORY_COLUMNS
                && values.get(1) instanceof String number
                && number.matches("\\d{1,6}")
                && String.valueOf(values.get(4)).matches("V" + number + "__.*|.*\\.Format" + number)) {
            version = Math.max(version, Integer.parseInt(number));
        }
        tables.forEach((table, columns) -> {
            if (columns.size() == values.size()
                    && IntStream.range(0, columns.size())
                            .allMatch(i -> columns.get(i).fits(values.get(i)))) {
                insert(table, columns, row);
            }
        });
    }

    private void insert(String table, List<Column> columns, SqlitePageScanner.Row row) {
        // A damaged number near the limit would leave no numbers for new rows.
        if (row.rowid() < 1 || row.rowid() > 1L << 40) {
            return;
        }
        List<@Nullable Object> values = new ArrayList<>(row.values());
        if (columns.getFirst().rowid()) {
            values.set(0, row.rowid());
        }
        statements.run("insert or ignore into " + table + " values (?" + ", ?".repeat(values.size() - 1) + ")", values);
    }

    /// Corruption inside a row shows only when its record fails validation.
    private void dropUnreadable(ArchiveTable part) {
        List<Long> unreadable = new ArrayList<>();
        to.createQuery("select rowid as own_rowid, * from " + part.name())
                .map((RowView row) ->
                        isReadable(part, row) ? List.<Long>of() : List.of(row.getColumn("own_rowid", Long.class)))
                .forEach(unreadable::addAll);
        unreadable.forEach(place -> to.execute("delete from " + part.name() + " where rowid = ?", place));
    }

    private static boolean isReadable(ArchiveTable part, RowView row) {
        try {
            row.getColumn("at", Instant.class);
            part.check(row);
            return true;
        } catch (RuntimeException e) { // whatever a record throws at random bytes
            return false;
        }
    }
}
