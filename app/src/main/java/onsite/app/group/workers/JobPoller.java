package onsite.app.group.workers;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.jdbc.PostgreSqlJdbcCustomization;
import com.github.kagkarlsson.scheduler.task.CompletionHandler;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.ExecutionContext;
import com.github.kagkarlsson.scheduler.task.ExecutionOperations;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.JudgeJobQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches timed or untimed jobs from db-scheduler, only as many as it can start immediately. The rest stay in the
/// database, where other workers find them and fair scheduling applies.
///
/// As in the program runner, a job releases its slot once it has a verdict, and goes on to explain it.
final class JobPoller {
    private static final Logger log = LoggerFactory.getLogger(JobPoller.class);

    /// After four missed heartbeats, a job goes to another worker.
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    /// Threads per slot: one job before its verdict, one explaining, and one waiting to explain. The judge keeps
    /// explanations short while one waits.
    private static final int THREADS = 3;

    private final JudgeWorker worker;
    private final int places;
    private final Scheduler scheduler;
    private int taken;
    private long changedNanos = System.nanoTime();
    private long readNanos = changedNanos;
    private long busyNanos;

    /// @param condition see [JudgeJobQueue#condition]
    JobPoller(JudgeWorker worker, JudgeJobQueue jobs, Supplier<String> condition, int places) {
        this.worker = worker;
        this.places = places;
        var task = Tasks.custom(JudgeJobQueue.TASK, Void.class)
                .onFailure(this::failed)
                .onDeadExecution(this::dead)
                .execute((_, context) -> run(context));
        scheduler = Scheduler.create(jobs.source(), task)
                .tableName(JudgeJobQueue.TABLE)
                .schedulerName(new SchedulerName.Fixed(worker.name()))
                .jdbcCustomization(new Choice(condition))
                .clock(worker::now)
                .enablePriority()
                .threads(THREADS * places)
                .executorService(new Threads())
                .pollUsingLockAndFetch(0.5, 1)
                .pollingInterval(Duration.ofSeconds(2))
                .heartbeatInterval(HEARTBEAT)
                .missedHeartbeatsLimit(4)
                .shutdownMaxWait(Duration.ofSeconds(2))
                .build();
    }

    /// Narrows db-scheduler's query to what this lane may take now. An imported solution starts only if half of the
    /// slots, rounded down, stay free.
    private final class Choice extends PostgreSqlJdbcCustomization {
        private final Supplier<String> condition;

        Choice(Supplier<String> condition) {
            super(true, false);
            this.condition = condition;
        }

        @Override
        public String createGenericSelectForUpdateQuery(String table, int limit, String required, boolean byPriority) {
            int free = free();
            int freeForImports = free - places / 2;
            return freeForImports > 0
                    ? super.createGenericSelectForUpdateQuery(
                            table, Math.min(limit, freeForImports), required + condition.get(), byPriority)
                    : super.createGenericSelectForUpdateQuery(
                            table,
                            Math.min(limit, free),
                            required + condition.get() + JudgeJobQueue.WITHOUT_IMPORTS,
                            byPriority);
        }
    }

    /// Counts a job on the thread that fetched it, before that thread can fetch more.
    private final class Threads extends ThreadPoolExecutor {
        Threads() {
            super(
                    THREADS * places,
                    THREADS * places,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("judging-", 1).factory());
        }

        @Override
        public void execute(Runnable job) {
            count(1);
            super.execute(() -> {
                wake(); // the fetch may have left out the slots that imports can't have
                job.run();
                wake();
            });
        }
    }

    void start() {
        scheduler.start();
    }

    void wake() {
        if (free() > 0) {
            scheduler.triggerCheckForDueExecutions();
        }
    }

    private CompletionHandler<Void> run(ExecutionContext context) {
        var left = new AtomicBoolean();
        Runnable leave = () -> {
            if (left.compareAndSet(false, true)) {
                count(-1);
                wake();
            }
        };
        try {
            var job = context.getExecution();
            if (worker.judge(new SubmissionId(job.getId()), job.consecutiveFailures, leave)) {
                return (_, _) -> {}; // the job was removed together with storing its judgement
            }
            return (complete, operations) -> {
                operations.reschedule(complete, job.executionTime);
                worker.wakeAll();
            };
        } finally {
            leave.run();
        }
    }

    private void failed(ExecutionComplete complete, ExecutionOperations<Void> operations) {
        log.error(
                "submission {} can't be judged",
                complete.getExecution().getId(),
                complete.getCause().orElse(null));
        retry(complete, operations);
    }

    /// After an outage of the database, every heartbeat is old, although the workers are alive.
    private void dead(ExecutionComplete complete, ExecutionOperations<Void> operations) {
        if (worker.isSettled()) {
            retry(complete, operations);
            log.warn(
                    "{} stopped answering; submission {} waits for another worker",
                    complete.getExecution().pickedBy,
                    complete.getExecution().getId());
        }
    }

    /// The first retry keeps its place in the queue. Later ones wait a random time, so that a job that crashes
    /// workers doesn't take the same other jobs down each time.
    private void retry(ExecutionComplete complete, ExecutionOperations<Void> operations) {
        Instant due = complete.getExecution().consecutiveFailures == 0
                ? complete.getExecution().executionTime
                : worker.now().plusMillis(ThreadLocalRandom.current().nextInt(5000));
        operations.reschedule(complete, due);
        worker.wakeAll();
    }

    private synchronized int free() {
        return worker.takesJobs() ? places - taken : 0;
    }

    private synchronized void count(int change) {
        long now = System.nanoTime();
        busyNanos += (now - changedNanos) * taken;
        changedNanos = now;
        taken += change;
    }

    /// Slot utilization since the last call, from 0 to 1.
    synchronized double busy() {
        count(0);
        double share = (double) busyNanos / places / Math.max(1, changedNanos - readNanos);
        busyNanos = 0;
        readNanos = changedNanos;
        return share;
    }

    /// Waits briefly for running jobs, then interrupts them.
    void stop() {
        scheduler.stop();
    }
}
