package onsite.app.platform.store.database;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.StoreException;
import onsite.migrations.Migrations;

/// Replaces a damaged database with a new one that has everything that can still be read.
///
/// @param damaged where the damaged file is now
/// @param list a text file with a line for everything that was lost
public record DatabaseRecovery(DataLossReport losses, Path damaged, Path list) {
    /// No [Store] of this process may have the database open. A server that has it open notices the
    /// new file, and asks for a restart.
    ///
    /// @return empty if it isn't damaged
    /// @throws StoreException if it can't be recovered, which leaves it as it is
    public static Optional<DatabaseRecovery> run(Path database, Migrations migrations, ZonedDateTime now) {
        if (!Files.exists(database) || SqliteBackend.isIntact(database)) {
            return Optional.empty();
        }
        Path fresh = Path.of(database + ".recovered-" + ProcessHandle.current().pid());
        try {
            List<Long> before = changes(database);
            DataLossReport losses = CorruptDatabaseSalvager.copy(database, fresh, migrations);
            Path damaged = new BackupService(database).damaged(now);
            Path list = Files.write(Path.of(damaged + ".lost.txt"), losses.lost());
            if (!changes(database).equals(before)) {
                Files.delete(list);
                throw new StoreException("Another Onsite is writing to " + database + ". Stop it, and try again.");
            }
            swap(database, damaged, fresh);
            return Optional.of(new DatabaseRecovery(losses, damaged, list));
        } catch (IOException e) {
            throw DiskFullException.caused(e)
                    ? new DiskFullException(database, e)
                    : new StoreException(database + " can't be recovered: " + e.getMessage() + ".", e);
        } finally {
            for (String ending : List.of("", "-wal", "-shm")) {
                var _ = new File(fresh + ending).delete();
            }
        }
    }

    private static List<Long> changes(Path database) {
        File wal = SqliteBackend.wal(database).toFile();
        return List.of(database.toFile().lastModified(), wal.length() == 0 ? 0 : wal.lastModified());
    }

    /// Swaps atomically, because a process that found no database would create an empty one. And SQLite must never
    /// find the old WAL beside the new file.
    private static void swap(Path database, Path damaged, Path fresh) throws IOException {
        try {
            Files.createLink(damaged, database);
        } catch (IOException | UnsupportedOperationException e) {
            Files.copy(database, damaged);
        }
        if (Files.exists(SqliteBackend.wal(database))) {
            Files.move(SqliteBackend.wal(database), SqliteBackend.wal(damaged));
        }
        Files.deleteIfExists(Path.of(database + "-shm"));
        Files.move(fresh, database, StandardCopyOption.ATOMIC_MOVE);
    }
}
