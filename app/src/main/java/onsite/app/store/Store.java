package onsite.app.store;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/// The database: a SQLite file for one person, or PostgreSQL for a group. Both get the same SQL.
///
/// There is one writer at a time, so that rows become visible in sequence order. Inside this process, writers wait on a
/// fair lock, without holding a connection. A transaction blocks all other writers, so compute before it begins, and
/// write many rows in [Batches].
///
/// A commit is durable when it returns.
///
/// Thread-safe.
public final class Store implements AutoCloseable {
    private final Engine engine;
    private final HikariDataSource source;
    private final Jdbi jdbi;
    private final ReentrantLock writing = new ReentrantLock(true);
    private final Turns imports = new Turns();
    private final Turns exports = new Turns();
    private final Optional<DataFile> file;
    private final Backups backups;
    private final QueryCache cache;
    private final Signals signals;
    private final Optional<Outage> outage;
    private final AtomicLong queries = new AtomicLong();
    private final AtomicLong writingNanos = new AtomicLong();

    Store(Engine engine, HikariDataSource source) {
        this(engine, source, Optional.empty());
    }

    Store(Engine engine, HikariDataSource source, Optional<DataFile> file) {
        this.engine = engine;
        this.source = source;
        this.jdbi = Columns.register(Jdbi.create(source));
        if (engine instanceof PostgreSql) {
            Columns.replaceNul(jdbi);
        }
        this.file = file;
        this.cache = new QueryCache(
                () -> file.map(DataFile::commits).orElse(OptionalLong.empty()), writing::isHeldByCurrentThread);
        this.backups = new Backups(engine.place());
        Optional<DatabaseUrl> shared =
                engine instanceof PostgreSql(DatabaseUrl url, var _) ? Optional.of(url) : Optional.empty();
        this.signals = new Signals(this, shared);
        this.outage = shared.map(
                url -> new Outage(url, () -> source.getHikariPoolMXBean().softEvictConnections()));
    }

    /// Opens the database file, creating or migrating its tables.
    ///
    /// @throws StoreException if the file isn't an Onsite database or can't be written
    public static Store open(Path file) {
        return open(file, Duration.ofSeconds(30));
    }

    /// @param patience how long to wait while another program writes
    static Store open(Path file, Duration patience) {
        return Opening.open(new Sqlite(file, patience));
    }

    /// @param url see [DatabaseUrl]
    /// @throws StoreException if there is no such database, or if it isn't Onsite's
    public static Store open(String url) {
        return Opening.open(new PostgreSql(DatabaseUrl.parse(url), true));
    }

    /// For a worker: changes no tables, and reads nobody's journal.
    ///
    /// @throws StoreException unless a server of this version has created the tables
    public static Store join(String url) {
        return Opening.connect(new PostgreSql(DatabaseUrl.parse(url), false));
    }

    /// @throws StoreUnusable if the file was deleted, replaced, or migrated by a newer version
    public void check() {
        file.ifPresent(DataFile::check);
        file.ifPresent(DataFile::checkVersion);
    }

    /// Checkpoints the WAL, so that a copy of the database file alone has the latest commits.
    ///
    /// @throws StoreUnusable if the file was deleted or replaced
    public void settle() {
        file.ifPresent(DataFile::settle);
    }

    /// Only SQLite has them.
    public Backups backups() {
        return backups;
    }

    public Signals signals() {
        return signals;
    }

    /// Finds out in the background whether a group's database is down.
    void suspectOutage() {
        outage.ifPresent(Outage::suspect);
    }

    /// Whether it's PostgreSQL.
    boolean isShared() {
        return engine instanceof PostgreSql;
    }

    DataSource source() {
        return source;
    }

    boolean isEmpty() {
        return read(Store::isEmpty);
    }

    static boolean isEmpty(Handle handle) {
        return handle.createQuery("select 1 from entries union all select 1 from submissions"
                        + " union all select 1 from drafts limit 1")
                .mapToMap()
                .list()
                .isEmpty();
    }

    QueryCache cache() {
        return cache;
    }

    Turns imports() {
        return imports;
    }

    Turns exports() {
        return exports;
    }

    /// Whether a thread of this program is waiting to write.
    boolean hasWaitingWriter() {
        return writing.hasQueuedThreads();
    }

    /// The number of reads so far.
    public long queries() {
        return queries.get();
    }

    /// Total time that this process has held the write lock.
    public double writingSeconds() {
        return writingNanos.get() / 1e9;
    }

    /// The local user's journal.
    public Journal journal() {
        return journal(Person.LOCAL);
    }

    public Journal journal(Person person) {
        return new Journal(this, person);
    }

    /// Finds a person by name, or adds them.
    public Person person(String name, Instant now) {
        return write(handle -> {
            handle.createUpdate("insert into people (name, at) values (:name, :at)" + " on conflict (name) do nothing")
                    .bind("name", name)
                    .bind("at", now)
                    .execute();
            return handle.createQuery("select n from people where name = :name")
                    .bind("name", name)
                    .mapTo(Long.class)
                    .map(Person::new)
                    .one();
        });
    }

    public Members members() {
        return new Members(this);
    }

    public Guesses guesses() {
        return new Guesses(this);
    }

    public Tickets tickets() {
        return new Tickets(this);
    }

    /// Finds the owner of an interview session or link.
    public Optional<Person> owner(SessionId session) {
        return read(handle -> handle.createQuery("select p.n from people p where exists (select 1 from entries e"
                        + " where e.person = p.n and e.kind = :kind and e.id = :id)")
                .bind("kind", Kind.SESSION.word())
                .bind("id", session.text())
                .mapTo(Long.class)
                .findFirst()
                .map(Person::new));
    }

    /// Everyone's submissions, for the judge.
    public SubmissionLog submissions() {
        return new SubmissionLog(this);
    }

    /// A group's queue.
    public Jobs jobs() {
        return new Jobs(this);
    }

    public Machines machines() {
        return new Machines(this);
    }

    <T> T read(Function<Handle, T> query) {
        queries.incrementAndGet();
        outage.ifPresent(Outage::check);
        try {
            return jdbi.withHandle(query::apply);
        } catch (JdbiException e) {
            throw explained(e);
        }
    }

    /// Runs queries on one snapshot of the database, unaffected by later writes.
    <T> T snapshot(Function<Handle, T> queries) {
        outage.ifPresent(Outage::check);
        try {
            return engine.snapshot(jdbi, queries);
        } catch (JdbiException e) {
            throw explained(e);
        }
    }

    /// Runs `change` in a transaction. Nested reads and writes use the same connection.
    ///
    /// @throws DiskFull if the disk has no space left
    /// @throws StoreBusy if another process holds the write lock for too long
    /// @throws StoreUnusable as [#check] does
    <T> T write(Function<Handle, T> change) {
        writing.lock();
        try {
            outage.ifPresent(Outage::check);
            if (writing.getHoldCount() > 1) {
                return jdbi.inTransaction(change::apply);
            }
            file.ifPresent(DataFile::check);
            var locked = new AtomicLong();
            T result = jdbi.inTransaction(handle -> {
                engine.lock(handle);
                locked.set(System.nanoTime());
                file.ifPresent(DataFile::checkVersion);
                return change.apply(handle);
            });
            writingNanos.addAndGet(System.nanoTime() - locked.get());
            file.ifPresent(DataFile::check); // or the commit went into a file that is gone
            return result;
        } catch (JdbiException e) {
            throw explained(e);
        } finally {
            writing.unlock();
        }
    }

    /// Like [#write], for a change to this person's drafts only. Drafts are most of a group's writes, and their order
    /// matters only per person. So on PostgreSQL, they bypass the global write lock.
    <T> T writeDrafts(Person person, Function<Handle, T> change) {
        if (engine instanceof Sqlite) {
            return write(change);
        }
        return read(connection -> connection.inTransaction(handle -> {
            PostgreSql.lockDrafts(handle, person);
            return change.apply(handle);
        }));
    }

    /// Runs `changes` in one transaction.
    public void together(Runnable changes) {
        write(_ -> {
            changes.run();
            return true;
        });
    }

    /// Runs `changes` in one transaction that excludes other writers, and returns its result.
    public <T> T atOnce(Supplier<T> changes) {
        return write(_ -> changes.get());
    }

    /// Translates a failure caused by an outage, corruption, a lock timeout or a full disk.
    RuntimeException explained(RuntimeException e) {
        if (outage.isPresent() && PostgreSql.isDown(e)) {
            suspectOutage();
            return new DatabaseDown(e);
        }
        if (Sqlite.isDamaged(e)) {
            return StoreUnusable.damaged(engine.place(), e);
        }
        return engine.isBusy(e) ? new StoreBusy(e) : engine.isFull(e) ? new DiskFull(engine.place(), e) : e;
    }

    @Override
    public void close() {
        signals.close();
        outage.ifPresent(Outage::close);
        file.ifPresent(DataFile::close);
        source.close();
    }

    MachinePaths paths() {
        return new MachinePaths(engine.place().resolveSibling(""));
    }
}
