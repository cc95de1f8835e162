package onsite.app.platform.store.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import onsite.app.platform.store.StoreUnusableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the file of an open SQLite database. SQLite keeps writing to a file that somebody has
/// deleted or replaced, and reports success.
///
/// Only SQLite may open the file: closing any descriptor of it would release the locks of the whole
/// process (<https://sqlite.org/howtocorrupt.html>, §2.2). Thread-safe.
public final class DatabaseFileMonitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DatabaseFileMonitor.class);

    private final Path file;
    private final Path wal;

    /// Never writes a row, and never waits for a lock.
    private final Connection watching;

    private final PreparedStatement dataVersion;
    private final List<Object> identity;
    private FileTime modified;
    private Mark known;
    private @Nullable StoreUnusableException lost;

    /// A fingerprint that distinguishes databases, and earlier states from later ones.
    ///
    /// @param created when its first table was created
    /// @param rows how many were ever inserted
    private record Mark(String created, long rows) {}

    private DatabaseFileMonitor(Path file, Connection watching) throws SQLException, IOException {
        this.file = file;
        this.wal = SqliteBackend.wal(file.toRealPath());
        this.watching = watching;
        this.dataVersion = watching.prepareStatement("pragma data_version");
        this.known = mark(watching);
        this.identity = identity();
        this.modified = Files.getLastModifiedTime(file);
    }

    static DatabaseFileMonitor watch(Path file) throws SQLException, IOException {
        Connection connection = SqliteBackend.connect(file, false);
        try {
            return new DatabaseFileMonitor(file, connection);
        } catch (SQLException | IOException e) {
            connection.close();
            throw e;
        }
    }

    private List<Object> identity() throws IOException {
        return List.of(key(file), key(wal));
    }

    /// Windows has no file keys, but doesn't allow deleting an open file either.
    private static Object key(Path path) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(path, BasicFileAttributes.class).fileKey(), path);
    }

    private static Mark mark(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select coalesce(min(installed_on), ''),"
                        + " (select sum(seq) from sqlite_sequence)"
                        + " from flyway_schema_history")) {
            row.next();
            return new Mark(row.getString(1), row.getLong(2));
        }
    }

    /// SQLite's `data_version`, which changes with every commit by any process. Empty if it's unavailable.
    public synchronized OptionalLong commits() {
        try (ResultSet row = dataVersion.executeQuery()) {
            row.next();
            return OptionalLong.of(row.getLong(1));
        } catch (SQLException e) {
            return OptionalLong.empty();
        }
    }

    /// @throws StoreUnusableException from the moment that the file is no longer the one that was opened
    public synchronized void check() {
        if (lost == null) {
            lost = loss().orElse(null);
        }
        if (lost != null) {
            throw lost;
        }
    }

    /// @throws StoreUnusableException if a newer Onsite has migrated the tables in the meantime
    public synchronized void checkVersion() {
        SchemaVersion.version(watching).ifPresent(version -> NewerVersionCheck.refuse(file, version));
    }

    private Optional<StoreUnusableException> loss() {
        try {
            return identity().equals(identity) && !isOverwritten()
                    ? Optional.empty()
                    : Optional.of(StoreUnusableException.replaced(file));
        } catch (NoSuchFileException e) {
            return Optional.of(
                    Files.exists(file) ? StoreUnusableException.replaced(file) : StoreUnusableException.deleted(file));
        } catch (IOException | SQLException e) {
            if (SqliteBackend.isDamaged(e)) {
                return Optional.of(StoreUnusableException.damaged(file, e));
            }
            if (SqliteBackend.lacksTables(e)) {
                return Optional.of(StoreUnusableException.replaced(file));
            }
            log.debug("{} can't be checked now", file, e);
            return Optional.empty();
        }
    }

    /// Detects an in-place overwrite, as by `cp`. Open connections keep using their cached pages, so a new
    /// connection sees different data.
    private boolean isOverwritten() throws IOException, SQLException {
        FileTime now = Files.getLastModifiedTime(file);
        if (now.equals(modified)) {
            return false;
        }
        Mark cached = mark(watching);
        Mark fresh;
        try (Connection connection = SqliteBackend.connect(file, false)) {
            fresh = mark(connection);
        }
        boolean nobodyWrote = mark(watching).equals(cached);
        boolean continues = fresh.created().equals(known.created()) && fresh.rows() >= known.rows();
        modified = now;
        known = fresh;
        return !continues || (nobodyWrote && !fresh.equals(cached));
    }

    /// Checkpoints the WAL into the database file, unless the WAL is in use.
    public synchronized void checkpoint() {
        check();
        try (Statement statement = watching.createStatement()) {
            if (Files.size(wal) > 0) {
                statement.execute("pragma wal_checkpoint(truncate)");
            }
        } catch (IOException | SQLException e) {
            log.debug("the latest commits stay in {} for now", wal, e);
        }
        check();
    }

    @Override
    public synchronized void close() {
        try {
            watching.close();
        } catch (SQLException e) {
            log.debug("{} can't be closed", file, e);
        }
    }
}
