package onsite.app.platform.store.database;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.TemporaryFiles;
import onsite.migrations.Migrations;

/// Opens a database, such as a backup, for reading. If it's damaged or has an older format, the store is a temporary
/// copy.
public final class ReadOnlyStoreOpener implements AutoCloseable {
    private final Store store;
    private final Optional<DataLossReport> losses;
    private final Optional<Path> scratch;

    private ReadOnlyStoreOpener(Store store, Optional<DataLossReport> losses, Optional<Path> scratch) {
        this.store = store;
        this.losses = losses;
        this.scratch = scratch;
    }

    /// The database of a data folder, which this creates or migrates as [Store#open(Path)] does.
    public static ReadOnlyStoreOpener ofDatabase(Path file, Migrations migrations) {
        return !Files.exists(file) || SqliteBackend.isIntact(file)
                ? new ReadOnlyStoreOpener(Store.open(file, migrations), Optional.empty(), Optional.empty())
                : ofBackup(file, migrations);
    }

    /// Leaves the file as it is.
    ///
    /// @throws StoreException if it isn't a database of this version or an older one
    public static ReadOnlyStoreOpener ofBackup(Path file, Migrations migrations) {
        Path scratch;
        try {
            scratch = TemporaryFiles.folder();
        } catch (IOException e) {
            throw new StoreException("No temporary folder can be created to read " + file + ".", e);
        }
        Path copy = scratch.resolve("onsite.db");
        try {
            Optional<DataLossReport> losses = copy(file, copy, migrations);
            return new ReadOnlyStoreOpener(Store.open(copy, migrations), losses, Optional.of(scratch));
        } catch (IOException | SQLException e) {
            delete(scratch.toFile());
            throw DiskFullException.caused(e)
                    ? new DiskFullException(scratch, e)
                    : new StoreException(file + " can't be read: " + e.getMessage() + ".", e);
        } catch (StoreException e) {
            delete(scratch.toFile());
            throw e instanceof DiskFullException
                    ? e
                    : new StoreException(String.valueOf(e.getMessage()).replace(copy.toString(), file.toString()), e);
        }
    }

    private static Optional<DataLossReport> copy(Path file, Path copy, Migrations migrations)
            throws IOException, SQLException {
        if (!SqliteBackend.isIntact(file)) {
            DataLossReport losses = CorruptDatabaseSalvager.copy(file, copy, migrations);
            if (losses.rescued() == 0) {
                throw new StoreException(
                        "Nothing in " + file + " can be read: it isn't an Onsite database, or all of it is damaged.");
            }
            return Optional.of(losses);
        }
        try (Connection connection = SqliteBackend.connect(file, true)) {
            if (SchemaVersion.version(connection).isEmpty()) {
                throw new StoreException(file + " isn't an Onsite database.");
            }
            SqliteBackend.copy(connection, copy);
        }
        return Optional.empty();
    }

    public Store store() {
        return store;
    }

    /// Empty unless the file is damaged.
    public Optional<DataLossReport> losses() {
        return losses;
    }

    private static void delete(File file) {
        File[] inside = file.listFiles();
        for (File each : inside == null ? new File[0] : inside) {
            delete(each);
        }
        var _ = file.delete();
    }

    @Override
    public void close() {
        store.close();
        scratch.ifPresent(folder -> delete(folder.toFile()));
    }
}
