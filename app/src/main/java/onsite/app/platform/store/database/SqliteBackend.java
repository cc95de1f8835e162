package onsite.app.platform.store.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.WriteScope;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteOpenMode;

/// The SQLite backend. WAL mode allows one writer at a time; another process on the same file waits up to half a
/// minute, because an import may take some seconds.
///
/// With `synchronous=FULL`, a commit also survives a power loss, at a cost of about a millisecond. `NORMAL` would only
/// survive a process crash.
public record SqliteBackend(Path file, Duration patience) implements DatabaseDialect {
    private static final int CONNECTIONS = 4;
    private static final Duration CHECKPOINT_PAUSE = Duration.ofMillis(5);

    /// Unless this is off, the driver runs a second statement after every insertion.
    private static final String GENERATED_KEYS = "jdbc.get_generated_keys";

    /// The error codes for running out of space for the database or its WAL.
    private static final Set<SQLiteErrorCode> FULL = Set.of(
            SQLiteErrorCode.SQLITE_FULL, SQLiteErrorCode.SQLITE_IOERR_WRITE, SQLiteErrorCode.SQLITE_IOERR_SHMSIZE);

    /// A database that lives as long as its only connection. SQLite keeps it in memory while it's
    /// small, and otherwise in a file that it deletes.
    public static HikariDataSource temporary() {
        var config = new HikariConfig();
        config.setPoolName("import");
        config.setJdbcUrl("jdbc:sqlite:");
        config.setMaximumPoolSize(1);
        config.setMaxLifetime(0);
        config.addDataSourceProperty("foreign_keys", "off");
        config.addDataSourceProperty(GENERATED_KEYS, "false");
        config.addDataSourceProperty("cache_size", "-32768"); // KiB
        config.addDataSourceProperty("page_size", "65536"); // each is a system call
        return new HikariDataSource(config);
    }

    @Override
    public Path place() {
        return file;
    }

    @Override
    public HikariConfig config() {
        DataFolder.createPrivate(file); // SQLite gives its other files the same permissions
        var config = new HikariConfig();
        config.setPoolName("store");
        config.setJdbcUrl("jdbc:sqlite:" + file);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(1);
        // Open connections can still read a file that was deleted by mistake.
        config.setMaxLifetime(0);
        config.setIdleTimeout(0);
        config.addDataSourceProperty("journal_mode", "WAL");
        config.addDataSourceProperty("synchronous", "FULL");
        config.addDataSourceProperty("busy_timeout", String.valueOf(patience.toMillis()));
        config.addDataSourceProperty(GENERATED_KEYS, "false");
        config.addDataSourceProperty("foreign_keys", "on");
        config.addDataSourceProperty("open_mode", String.valueOf(SQLiteOpenMode.READWRITE.flag));
        config.addDataSourceProperty("secure_delete", "true"); // overwrites a deleted transcript
        config.addDataSourceProperty("transaction_mode", "IMMEDIATE");
        return config;
    }

    /// Doesn't start Flyway if the database already has the newest version, because that would take
    /// a fifth of the program's startup time.
    @Override
    public void migrate(DataSource source, Migrations migrations) {
        Optional<String> version = SchemaVersion.knownVersion(source, file);
        if (version.filter(Migrations.NEWEST::equals).isEmpty()) {
            version.ifPresent(old -> new BackupService(file).beforeUpdate(source, old));
            migrations.sqlite(source, "latest").migrate();
        }
    }

    /// The write-ahead log's path.
    public static Path wal(Path database) {
        return Path.of(database + "-wal");
    }

    /// A connection outside the pool, to a file that exists. One that may write doesn't wait for
    /// locks.
    public static Connection connect(Path file, boolean readOnly) throws SQLException {
        var config = new SQLiteConfig();
        config.setReadOnly(readOnly);
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setBusyTimeout(readOnly ? 5_000 : 0);
        return config.createConnection("jdbc:sqlite:" + file);
    }

    /// Writes a consistent snapshot to a new file, and syncs it.
    public static void copy(Connection from, Path target) throws SQLException {
        DataFolder.createPrivate(target);
        try (PreparedStatement vacuum = from.prepareStatement("vacuum into ?")) {
            vacuum.setString(1, target.toString());
            vacuum.execute();
        }
    }

    /// Rewrites the file, because `secure_delete` can miss the copies that a page split leaves behind. Empties the WAL
    /// even if there's no space for that.
    public void scrub(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("vacuum");
        } finally {
            emptyWal(connection);
        }
    }

    /// A checkpoint waits for readers and writers, but gives up at once if another checkpoint is running.
    public void emptyWal(Connection connection) throws SQLException {
        long deadline = System.nanoTime() + patience.toNanos();
        do {
            try (Statement statement = connection.createStatement();
                    ResultSet result = statement.executeQuery("pragma wal_checkpoint(truncate)")) {
                if (result.next() && !result.getBoolean("busy")) {
                    return;
                }
            }
            LockSupport.parkNanos(CHECKPOINT_PAUSE.toNanos());
        } while (System.nanoTime() - deadline < 0);
        throw new SQLException("another connection is still using the WAL");
    }

    /// Runs an integrity check, which reads every page.
    public static boolean isIntact(Path file) {
        try (Connection connection = connect(file, true);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("pragma integrity_check(1)")) {
            return result.next() && "ok".equals(result.getString(1));
        } catch (SQLException e) {
            if (isDamaged(e) || lacksTables(e)) {
                return false;
            }
            throw hasNoSpace(e)
                    ? new DiskFullException(file, e)
                    : new StoreException(file + " can't be read: " + e.getMessage() + ".", e);
        }
    }

    public static boolean isDamaged(Throwable failure) {
        return codes(failure)
                .anyMatch(code -> (code.code & 0xFF) == SQLiteErrorCode.SQLITE_CORRUPT.code
                        || code == SQLiteErrorCode.SQLITE_NOTADB);
    }

    /// Whether SQLite rejected a statement that is valid in every Onsite database.
    public static boolean lacksTables(Throwable failure) {
        return codes(failure).anyMatch(SQLiteErrorCode.SQLITE_ERROR::equals);
    }

    @Override
    public <T> T snapshot(Jdbi jdbi, Function<Handle, T> queries) {
        return jdbi.withHandle(handle -> {
            handle.execute("begin"); // jdbi's own transactions lock the file
            try {
                return queries.apply(handle);
            } finally {
                handle.execute("rollback");
            }
        });
    }

    /// Every transaction locks the file already.
    @Override
    public void lock(Handle handle, WriteScope scope) {}

    @Override
    public WriteLocks newWriteLocks() {
        return WriteLocks.oneWriter();
    }

    @Override
    public boolean isBusy(Throwable failure) {
        return codes(failure).anyMatch(code -> (code.code & 0xFF) == SQLiteErrorCode.SQLITE_BUSY.code);
    }

    @Override
    public boolean isFull(Throwable failure) {
        return hasNoSpace(failure);
    }

    public static boolean hasNoSpace(Throwable failure) {
        return codes(failure).anyMatch(FULL::contains);
    }

    private static Stream<SQLiteErrorCode> codes(Throwable failure) {
        return Stream.iterate(failure, each -> each != null, Throwable::getCause)
                .flatMap(each ->
                        each instanceof SQLiteException cause ? Stream.of(cause.getResultCode()) : Stream.empty());
    }
}
