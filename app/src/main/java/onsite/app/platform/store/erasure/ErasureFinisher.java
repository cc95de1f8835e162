package onsite.app.platform.store.erasure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import onsite.app.platform.store.DatabaseState;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.store.database.ReadOnlyStoreOpener;
import onsite.app.platform.store.database.SchemaVersion;
import onsite.app.platform.store.database.SqliteBackend;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes what was erased out of SQLite's files: the automatic backups, the database's free space, and its WAL.
///
/// It notes the last marker that it has dealt with only at the end. So after a crash or a full disk, the next call does
/// the work again.
public final class ErasureFinisher {
    private static final Logger log = LoggerFactory.getLogger(ErasureFinisher.class);

    private static final String FINISHED = "finished erasure";

    /// A transcript's tombstone is a marker, too.
    private static final String MARKERS = " from entries where n > ? and (kind = 'erasure' and id <> '" + Erasure.CHANGE
            + "' or kind = 'transcript' and body is null)";

    private final Store store;
    private final SqliteBackend sqlite;

    public ErasureFinisher(Store store, SqliteBackend sqlite) {
        this.store = store;
        this.sqlite = sqlite;
    }

    /// @throws StoreException if some of the bytes may still be there
    public void finish() {
        var state = new DatabaseState(store);
        long finished = state.state(FINISHED)
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::valueOf)
                // A recovery can lose the newest rows, whose numbers then come again.
                .filter(n -> n <= store.number("select coalesce(max(n), 0) from entries"))
                .orElse(0L);
        long newest = store.number("select coalesce(max(n), 0)" + MARKERS, finished);
        if (newest == 0) {
            return;
        }
        try {
            store.backups().exclusively(() -> eraseFromBackups(finished));
        } finally {
            store.withoutWriters(sqlite::scrub);
        }
        state.setState(FINISHED, String.valueOf(newest));
        store.withoutWriters(sqlite::emptyWal);
    }

    /// Applies the markers that came after the entry with this number.
    private void eraseFromBackups(long after) {
        List<EntryRow> markers = store.list(
                "select kind, id, body, at" + MARKERS,
                (row, _) -> marker(new EntryRow(row.getString(1), row.getString(2), row.getString(3), row.getLong(4))),
                after);
        if (markers.stream().anyMatch(marker -> marker.id().equals(Erasure.EVERYTHING))) {
            store.backups().deleteAutomatic();
        }
        store.backups().deleteParts();
        for (BackupService.Backup backup : store.backups().all()) {
            if (backup.reason() != BackupService.Reason.MANUAL) {
                eraseFrom(backup.file(), markers);
            }
        }
    }

    private static EntryRow marker(EntryRow row) {
        return ErasureFilter.isMarker(row)
                ? row
                : new EntryRow(
                        Erasure.KIND.word(),
                        Erasure.id(row.kind(), row.id()),
                        Erasure.KIND.write(new Erasure(List.of(), 0)),
                        row.at());
    }

    private void eraseFrom(Path backup, List<EntryRow> markers) {
        try {
            FileTime made = Files.getLastModifiedTime(backup);
            if (!eraseInPlace(backup, markers)) {
                eraseAfterMigrating(backup, markers);
            }
            Files.setLastModifiedTime(backup, made);
        } catch (IOException | SQLException | JdbiException e) {
            if (!SqliteBackend.isDamaged(e) && !SqliteBackend.lacksTables(e)) {
                throw new StoreException(
                        "The backup " + backup + " still has what you erased, because it can't be rewritten."
                                + " Free some disk space, or delete it.",
                        e);
            }
            log.warn("{} is damaged, and may still have what you erased: delete it", backup);
        }
    }

    /// SQLite's `user_version` is 1 from the deletion until the rewrite, so that a crash in between can't hide it.
    ///
    /// @return false, and changes nothing, if the backup has an older format, whose copies of a text are elsewhere
    private static boolean eraseInPlace(Path backup, List<EntryRow> markers) throws SQLException {
        try (Connection connection = SqliteBackend.connect(backup, false);
                Handle handle = Jdbi.open(connection)) {
            if (SchemaVersion.version(connection)
                    .filter(found -> !found.equals(Migrations.NEWEST))
                    .isPresent()) {
                return false;
            }
            handle.useTransaction(_ -> {
                if (eraseRows(handle, markers)) {
                    handle.execute("pragma user_version = 1");
                }
            });
            if (handle.createQuery("pragma user_version").mapTo(Integer.class).one() == 1) {
                handle.execute("vacuum");
                handle.execute("pragma user_version = 0");
            }
            return true;
        }
    }

    /// Only replaces the backup if it has any of the rows, because its own version can't open it afterward.
    private void eraseAfterMigrating(Path backup, List<EntryRow> markers) throws IOException, SQLException {
        try (ReadOnlyStoreOpener copy = ReadOnlyStoreOpener.ofBackup(backup, store.migrations())) {
            if (copy.store().write(GroupScope.EVERYTHING, handle -> eraseRows(handle, markers))) {
                Path part = BackupService.part(backup);
                try (Connection connection = copy.store().source().getConnection()) {
                    SqliteBackend.copy(connection, part);
                    Files.move(part, backup, StandardCopyOption.ATOMIC_MOVE);
                } finally {
                    Files.deleteIfExists(part);
                }
            }
        }
    }

    /// @return whether anything changed
    private static boolean eraseRows(Handle handle, List<EntryRow> markers) {
        ErasureFilter filter = ErasureFilter.of(markers);
        CoveredRows rows = CoveredRows.find(
                handle,
                "(select n from people)",
                filter,
                (place, at) -> filter.coversDraft(place, at) || filter.mayCoverNewForm(place, at));
        if (rows.count(LinkedKind.TRANSCRIPT) > 0) {
            SpeechEraser.eraseSpoken(handle);
        }
        rows.delete();
        boolean hadCopies = rows.redactCopies(markers);
        return hadCopies || !rows.isEmpty();
    }
}
