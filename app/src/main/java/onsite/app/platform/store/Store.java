package onsite.app.platform.store;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.store.database.DatabaseCircuitBreaker;
import onsite.app.platform.store.database.DatabaseDialect;
import onsite.app.platform.store.database.DatabaseFileMonitor;
import onsite.app.platform.store.database.DatabasePubSub;
import onsite.app.platform.store.database.DatabaseUrl;
import onsite.app.platform.store.database.PostgreSqlBackend;
import onsite.app.platform.store.database.SqliteBackend;
import onsite.app.platform.store.database.StoreConnector;
import onsite.app.platform.store.database.WriteLocks;
import onsite.app.platform.store.erasure.ErasureFinisher;
import onsite.app.platform.store.erasure.Trash;
import onsite.app.platform.store.export.PathRedactor;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jspecify.annotations.Nullable;

/// The database: a SQLite file for one person, or PostgreSQL for a group. Both get the same SQL.
///
/// Each [WriteScope] has one writer at a time, so a person's rows become visible in sequence order. Different people's
/// rows don't. On SQLite, all scopes share one writer. Compute before a transaction begins, and write many rows
/// with a [BatchWriter].
///
/// A commit is durable when it returns.
///
/// Thread-safe.
public final class Store implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Migrations WITHOUT_CONTENT = new Migrations(Exercises.NONE);

    private final DatabaseDialect dialect;
    private final HikariDataSource source;
    private final Jdbi jdbi;
    private final Migrations migrations;
    private final WriteLocks locks;
    private final SerialTaskRunner imports = new SerialTaskRunner();
    private final SerialTaskRunner exports = new SerialTaskRunner();
    private final Optional<DatabaseFileMonitor> file;
    private final BackupService backups;
    private final QueryCache cache;
    private final DatabasePubSub signals;
    private final Optional<DatabaseCircuitBreaker> outage;
    private final AtomicInteger users = new AtomicInteger(1);
    private final AtomicLong queries = new AtomicLong();
    private final AtomicLong writingNanos = new AtomicLong();
    private final AtomicLong waitingNanos = new AtomicLong();

    public Store(
            DatabaseDialect dialect,
            HikariDataSource source,
            Optional<DatabaseFileMonitor> file,
            Migrations migrations) {
        this.migrations = migrations;
        this.dialect = dialect;
        this.source = source;
        this.jdbi = ColumnCodecs.register(Jdbi.create(source));
        if (dialect instanceof PostgreSqlBackend) {
            ColumnCodecs.replaceNul(jdbi);
        }
        this.file = file;
        this.locks = dialect.newWriteLocks();
        this.cache = new QueryCache(
                () -> file.map(DatabaseFileMonitor::commits).orElse(OptionalLong.empty()), this::isInTransaction);
        this.backups = new BackupService(dialect.place());
        Optional<DatabaseUrl> shared =
                dialect instanceof PostgreSqlBackend(DatabaseUrl url, var _) ? Optional.of(url) : Optional.empty();
        this.signals = new DatabasePubSub(this, shared);
        this.outage = shared.map(url -> new DatabaseCircuitBreaker(
                url, () -> source.getHikariPoolMXBean().softEvictConnections()));
    }

    /// Opens the database file, and creates its tables or converts its data.
    ///
    /// @throws StoreException if the file isn't an Onsite database or can't be written
    public static Store open(Path file, Migrations migrations) {
        return StoreConnector.open(new SqliteBackend(file, PATIENCE), migrations);
    }

    /// For a database that's new, or has today's format.
    public static Store open(Path file) {
        return open(file, PATIENCE);
    }

    /// @param patience how long to wait while another program writes
    public static Store open(Path file, Duration patience) {
        return StoreConnector.open(new SqliteBackend(file, patience), WITHOUT_CONTENT);
    }

    /// @param url see [DatabaseUrl]
    /// @throws StoreException if there is no such database, or if it isn't Onsite's
    public static Store open(String url, Migrations migrations) {
        return StoreConnector.open(new PostgreSqlBackend(DatabaseUrl.parse(url), true), migrations);
    }

    /// For a database that's new, or has today's format.
    public static Store open(String url) {
        return open(url, WITHOUT_CONTENT);
    }

    /// An empty database that's gone once it's closed.
    public static Store temporary() {
        HikariDataSource source = SqliteBackend.temporary();
        WITHOUT_CONTENT.sqlite(source, "latest").migrate();
        return new Store(new SqliteBackend(Path.of(""), Duration.ZERO), source, Optional.empty(), WITHOUT_CONTENT);
    }

    /// For the older data that's imported or read beside it.
    public Migrations migrations() {
        return migrations;
    }

    /// For a worker: changes no tables, and reads nobody's journal.
    ///
    /// @throws StoreException unless a server of this version has created the tables
    public static Store join(String url) {
        return StoreConnector.connect(new PostgreSqlBackend(DatabaseUrl.parse(url), false), WITHOUT_CONTENT);
    }

    /// @throws StoreUnusableException if the file was deleted or replaced, or a newer version migrated the tables
    public void check() {
        file.ifPresent(DatabaseFileMonitor::check);
        file.ifPresent(DatabaseFileMonitor::checkVersion);
        if (dialect instanceof PostgreSqlBackend shared) {
            try {
                var _ = read(handle -> {
                    shared.checkVersion(handle);
                    return true;
                });
            } catch (DatabaseDownException _) {
                // whoever needs the database reports that
            }
        }
    }

    /// Checkpoints the WAL, so that a copy of the database file alone has the latest commits.
    ///
    /// @throws StoreUnusableException if the file was deleted or replaced
    public void checkpoint() {
        file.ifPresent(DatabaseFileMonitor::checkpoint);
    }

    /// See [ErasureFinisher]. Call it outside a transaction. It does nothing on PostgreSQL, or if all is finished.
    ///
    /// @throws StoreException if some of the bytes may still be there
    public void finishErasures() {
        if (dialect instanceof SqliteBackend sqlite) {
            new ErasureFinisher(this, sqlite).finish();
        }
    }

    public interface Upkeep {
        void run(Connection connection) throws SQLException;
    }

    /// Runs SQLite's statements that can't be part of a transaction.
    public void withoutWriters(Upkeep upkeep) {
        var _ = locks.callLocked(GroupScope.EVERYTHING, () -> {
            try (Connection connection = source.getConnection()) {
                upkeep.run(connection);
                return true;
            } catch (SQLException e) {
                throw new StoreException(
                        "It's erased, but " + dialect.place() + " may still hold its bytes, because the disk is full or"
                                + " another program is using the file. Onsite keeps trying.",
                        e);
            }
        });
    }

    /// Only SQLite has them.
    public BackupService backups() {
        return backups;
    }

    public DatabasePubSub signals() {
        return signals;
    }

    /// Finds out in the background whether a group's database is down.
    public void suspectOutage() {
        outage.ifPresent(DatabaseCircuitBreaker::suspect);
    }

    /// Whether it's PostgreSQL.
    public boolean isShared() {
        return dialect instanceof PostgreSqlBackend;
    }

    public DataSource source() {
        return source;
    }

    public boolean isEmpty() {
        String query =
                "select 1 from entries union all select 1 from submissions union all select 1 from drafts limit 1";
        return value(Integer.class, query).isEmpty();
    }

    public QueryCache cache() {
        return cache;
    }

    /// Runs work that reads the same cached results many times, without asking PostgreSQL each time whether they're
    /// current. It may not see what others write meanwhile, so it must not wait for that.
    public <T, X extends Throwable> T reusingStamps(ScopedValue.CallableOp<T, X> work) throws X {
        return cache.reusingStamps(work);
    }

    public SerialTaskRunner imports() {
        return imports;
    }

    public SerialTaskRunner exports() {
        return exports;
    }

    /// Whether a thread of this program is waiting to write in this scope.
    boolean hasWaitingWriter(WriteScope scope) {
        return locks.hasWaitingWriter(scope);
    }

    /// The number of reads so far.
    public long queries() {
        return queries.get();
    }

    /// Total time that this process has held write locks.
    public double writingSeconds() {
        return writingNanos.get() / 1e9;
    }

    /// Total time that this process's writers have waited for a lock and a connection.
    public double waitingSeconds() {
        return waitingNanos.get() / 1e9;
    }

    /// The local user's journal.
    public Journal journal() {
        return journal(PersonId.LOCAL);
    }

    public Journal journal(PersonId person) {
        return new Journal(this, person);
    }

    /// Finds a person by name, or adds them.
    public PersonId person(String name, Instant now) {
        return callInTransaction(currentScope().orElse(GroupScope.ACCOUNTS), () -> {
            update("insert into people (name, at) values (?, ?) on conflict (name) do nothing", name, now);
            return new PersonId(number("select n from people where name = ?", name));
        });
    }

    /// Everybody who has a journal.
    public List<PersonId> people() {
        return list(
                "select n from people where n not in " + Trash.BINS + " order by n",
                (row, _) -> new PersonId(row.getLong(1)));
    }

    /// Everyone's submissions, for the judge.
    public SubmissionLog submissions() {
        return new SubmissionLog(this);
    }

    /// Maps every row of a query. Like the next methods, it takes a value for each `?`.
    public <T> List<T> list(String query, RowMapper<T> mapper, Object... values) {
        return read(handle -> handle.select(query, values).map(mapper).list());
    }

    /// Runs a query for one column of at most one row.
    public <T> Optional<T> value(Class<T> type, String query, Object... values) {
        return read(handle -> handle.select(query, values).mapTo(type).findOne());
    }

    /// Runs a query that always has a result, such as a count.
    public long number(String query, Object... values) {
        return value(Long.class, query, values).orElseThrow();
    }

    /// Runs one statement in the caller's transaction. Without one, it excludes every other writer.
    ///
    /// @return the number of rows that it changed
    public int update(String statement, @Nullable Object... values) {
        return update(currentScope().orElse(GroupScope.EVERYTHING), statement, values);
    }

    /// Runs one statement, as [#write] does.
    public int update(WriteScope scope, String statement, @Nullable Object... values) {
        return write(scope, handle -> handle.execute(statement, values));
    }

    public <T> T read(Function<Handle, T> query) {
        queries.incrementAndGet();
        cache.expireStamps();
        outage.ifPresent(DatabaseCircuitBreaker::check);
        try {
            return jdbi.withHandle(query::apply);
        } catch (JdbiException e) {
            throw explained(e);
        }
    }

    /// Runs queries on one snapshot of the database, unaffected by later writes.
    public <T> T snapshot(Function<Handle, T> queries) {
        cache.expireStamps();
        outage.ifPresent(DatabaseCircuitBreaker::check);
        try {
            return dialect.snapshot(jdbi, queries);
        } catch (JdbiException e) {
            throw explained(e);
        }
    }

    /// Runs `change` in a transaction. Nested reads and writes use the same connection.
    ///
    /// @throws DiskFullException if the disk has no space left
    /// @throws StoreBusyException if another writer holds the lock for too long
    /// @throws StoreUnusableException as [#check] does
    /// @throws IllegalStateException inside a transaction of another scope, which could deadlock
    public <T> T write(WriteScope scope, Function<Handle, T> change) {
        cache.expireStamps();
        try {
            Optional<WriteScope> outer = currentScope();
            if (outer.isEmpty()) {
                long asked = System.nanoTime();
                return locks.callLocked(scope, () -> lockAndCommit(scope, change, asked));
            }
            if (!outer.get().equals(scope) && !outer.get().equals(GroupScope.EVERYTHING)) {
                throw new IllegalStateException("a transaction for " + outer.get() + " can't write for " + scope);
            }
            outage.ifPresent(DatabaseCircuitBreaker::check);
            return jdbi.inTransaction(change::apply);
        } catch (JdbiException e) {
            throw explained(e);
        }
    }

    private <T> T lockAndCommit(WriteScope scope, Function<Handle, T> change, long askedNanos) {
        outage.ifPresent(DatabaseCircuitBreaker::check);
        file.ifPresent(DatabaseFileMonitor::check);
        var locked = new AtomicLong();
        T result = jdbi.inTransaction(handle -> {
            dialect.lock(handle, scope);
            locked.set(System.nanoTime());
            waitingNanos.addAndGet(locked.get() - askedNanos);
            file.ifPresent(DatabaseFileMonitor::checkVersion);
            return change.apply(handle);
        });
        writingNanos.addAndGet(System.nanoTime() - locked.get());
        file.ifPresent(DatabaseFileMonitor::check); // or the commit went into a file that is gone
        return result;
    }

    /// The scope of this thread's transaction.
    Optional<WriteScope> currentScope() {
        return locks.held();
    }

    boolean isInTransaction() {
        return currentScope().isPresent();
    }

    /// Runs `changes` in one transaction that excludes the scope's other writers.
    public void inTransaction(WriteScope scope, Runnable changes) {
        write(scope, _ -> {
            changes.run();
            return true;
        });
    }

    /// Like [#inTransaction], and returns the result.
    public <T> T callInTransaction(WriteScope scope, Supplier<T> changes) {
        return write(scope, _ -> changes.get());
    }

    /// Translates a failure caused by an outage, corruption, a lock timeout or a full disk.
    public RuntimeException explained(RuntimeException e) {
        if (outage.isPresent() && PostgreSqlBackend.isDown(e)) {
            suspectOutage();
            return new DatabaseDownException(e);
        }
        if (SqliteBackend.isDamaged(e)) {
            return StoreUnusableException.damaged(dialect.place(), e);
        }
        return dialect.isBusy(e)
                ? new StoreBusyException(e)
                : dialect.isFull(e) ? new DiskFullException(dialect.place(), e) : e;
    }

    /// Adds a user, who has to close it, too. It stays open until the last one has.
    public Store retain() {
        users.incrementAndGet();
        return this;
    }

    @Override
    public void close() {
        if (users.decrementAndGet() > 0) {
            return;
        }
        signals.close();
        outage.ifPresent(DatabaseCircuitBreaker::close);
        file.ifPresent(DatabaseFileMonitor::close);
        source.close();
    }

    public PathRedactor paths() {
        return new PathRedactor(dialect.place().resolveSibling(""));
    }
}
