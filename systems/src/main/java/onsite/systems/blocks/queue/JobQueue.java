package onsite.systems.blocks.queue;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import onsite.systems.blocks.database.Database;
import org.jdbi.v3.core.mapper.reflect.ConstructorMapper;

/// A job queue in a database table. A job whose worker dies goes to another one.
///
/// A worker doesn't remove a job: it leases it, and renews the lease while it works. If the worker dies, the lease
/// expires and the job is free again. So a job may run twice, but never zero times ("at least once"): jobs must be
/// idempotent.
///
/// A worker that was only slow may come back after another one took over. The attempt number tells the two apart, and
/// the old one can't finish the job anymore ("fencing token", Kleppmann).
///
/// Workers poll for jobs, which costs an occasional query when idle. A table is enough for hundreds of jobs a second,
/// and you can inspect it with SQL.
public class JobQueue implements AutoCloseable {
    /// @param batch the jobs that were added together
    /// @param attempt 0 if nobody has begun it yet
    public record Job(String batch, String name, State state, int attempt) {}

    public enum State {
        OPEN,
        DONE,
        FAILED
    }

    private static final Duration LEASE = Duration.ofSeconds(10);

    /// If this many workers died on the same job, the job probably killed them.
    private static final int ATTEMPTS_MAX = 3;

    private final Database database;
    private final Clock clock;

    /// @param clock must be roughly in sync on all workers
    public JobQueue(Database database, Clock clock) {
        this.database = database;
        this.clock = clock;
        database.jdbi().registerRowMapper(ConstructorMapper.factory(Job.class));
        database.write(db -> db.execute("""
                        CREATE TABLE IF NOT EXISTS jobs (batch TEXT, name TEXT, state TEXT, attempt INTEGER,
                            added_at BIGINT, leased_until BIGINT, PRIMARY KEY (batch, name))\
                        """));
    }

    /// Adds all jobs of a batch, or none. Does nothing if they are here already.
    public void add(String batch, Collection<String> names) {
        database.write(db -> {
            var jobs = db.prepareBatch("INSERT INTO jobs VALUES (?, ?, 'OPEN', 0, ?, 0) ON CONFLICT DO NOTHING");
            names.forEach(name -> jobs.add(batch, name, clock.millis()));
            return jobs.execute();
        });
    }

    public List<Job> jobs(String batch) {
        return database.read(db -> db.select("SELECT * FROM jobs WHERE batch = ? ORDER BY name", batch)
                .mapTo(Job.class)
                .list());
    }

    /// Leases the next job to this worker, if there is one.
    public Optional<Job> take() {
        var next = next();
        if (next.isPresent() && next.get().attempt == ATTEMPTS_MAX) {
            finish(next.get(), State.FAILED);
            return Optional.empty();
        }
        // Another worker may have seen the same job. The compare-and-set on the attempt lets only one win.
        return next.filter(job -> update(job, State.OPEN, job.attempt + 1))
                .map(job -> new Job(job.batch, job.name, job.state, job.attempt + 1));
    }

    /// The oldest open job without a lease.
    Optional<Job> next() {
        return database.read(
                db -> db.select("""
                                SELECT * FROM jobs WHERE state = 'OPEN' AND leased_until < ?
                                ORDER BY added_at, name LIMIT 1\
                                """, clock.millis()).mapTo(Job.class).findOne());
    }

    /// Extends the lease; call it every few seconds. Returns false if another worker has taken over.
    public boolean renew(Job job) {
        return update(job, State.OPEN, job.attempt);
    }

    /// Returns false, and changes nothing, if another worker has taken over.
    public boolean finish(Job job, State state) {
        return update(job, state, job.attempt);
    }

    private boolean update(Job job, State state, int attempt) {
        return 1
                == database.write(db -> db.execute(
                        """
                                UPDATE jobs SET state = ?, attempt = ?, leased_until = ?
                                WHERE batch = ? AND name = ? AND state = 'OPEN' AND attempt = ?\
                                """,
                        state,
                        attempt,
                        clock.instant().plus(LEASE).toEpochMilli(),
                        job.batch,
                        job.name,
                        job.attempt));
    }

    /// Releases unfinished jobs. Here, their leases just expire.
    @Override
    public void close() {}
}
