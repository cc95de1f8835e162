package onsite.app.platform.submissions;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.app.platform.store.DatabaseDownException;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreUnusableException;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.StoredSubmission.Judged;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.database.DatabasePubSub;
import onsite.app.platform.submissions.JudgeJobQueue.Job;
import onsite.app.platform.submissions.ServerHeartbeatRegistry.Machine;
import onsite.app.platform.text.Refusals;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A group's judging queue: stores a job with each submission, and tracks the workers' progress on it. Any server can
/// follow any submission.
///
/// Database notifications make that fast. Polling the jobs makes it reliable, because notifications can get lost. One
/// thread does both, so listeners get events in order.
final class DatabaseJudgingQueue implements JudgingQueue {
    /// Per user, so that nobody can fill the queue for the others.
    static final int WAITING_MAX = 100;

    private static final Logger log = LoggerFactory.getLogger(DatabaseJudgingQueue.class);

    /// If no worker can take a job for this long, its listeners stop waiting. The job stays queued.
    private static final Duration STRANDED_MAX = Duration.ofSeconds(60);

    private final Store store;
    private final JudgeJobQueue jobs;
    private final Machine self;
    private final JudgingMetrics metrics;
    private final QueueDepthMetrics group;
    private final Clock clock;
    private final List<DatabasePubSub.SignalSubscription> listening;
    private final Map<SubmissionId, Followed> followed = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("following-jobs").factory(), new ThreadPoolExecutor.DiscardPolicy());
    private volatile boolean closed;
    private int looksStranded;

    private static final class Followed {
        final JudgingEventBroadcaster events;

        /// Whether this server accepted the submission; only that one counts it in metrics.
        final boolean own;

        boolean started;
        int looksStranded;

        Followed(JudgingEventBroadcaster events, boolean own) {
            this.events = events;
            this.own = own;
        }
    }

    /// @param edition identifies this server's program and content
    DatabaseJudgingQueue(Store store, String edition, GroupToolchains toolchains, JudgingMetrics metrics, Clock clock) {
        this.store = store;
        this.jobs = new JudgeJobQueue(store);
        this.self = new Machine(
                "server " + UUID.randomUUID(), edition, Set.of(), false, 0, 0, List.of(), toolchains.text());
        this.metrics = metrics;
        this.group = new QueueDepthMetrics(metrics.registry());
        this.clock = clock;
        new ServerHeartbeatRegistry(store).heartbeat(self);
        group.saw(List.of(), new ServerHeartbeatRegistry(store).living(), edition);
        DatabasePubSub signals = store.signals();
        listening = List.of(
                signals.listen(JudgingNotifications.TOPIC, text -> later(() -> step(text)), () -> {}),
                signals.listen(
                        JudgeJobQueue.JUDGED,
                        id -> later(() -> read(new SubmissionId(id))),
                        () -> later(this::catchUp)));
        long beat = ServerHeartbeatRegistry.BEAT.toMillis();
        var _ = thread.scheduleWithFixedDelay(() -> attempt(this::look), beat, beat, TimeUnit.MILLISECONDS);
    }

    @Override
    public void add(PersonId person, SubmissionId id, Submission submission, TestScope scope) {
        store.inTransaction(person, () -> {
            store.submissions().accept(person, id, submission, scope, clock.instant());
            addJob(id, submission);
        });
        var _ = watch(id, true);
    }

    @Override
    public void add(StoredSubmission stored) {
        store.inTransaction(store.submissions().scopeOf(stored.id()), () -> {
            if (store.submissions()
                    .find(stored.id())
                    .flatMap(StoredSubmission::judged)
                    .isEmpty()) {
                store.submissions().owe(stored.id());
                addJob(stored.id(), stored.submission());
            }
        });
    }

    @Override
    public void admit() {
        if (closed) {
            throw Refusals.unavailable("Unavailable", "This server is shutting down. Submit again in a moment.");
        }
    }

    /// Throws if the user has too many waiting, which rolls the transaction back.
    private void addJob(SubmissionId id, Submission submission) {
        if (jobs.add(id, submission, self.edition()) > WAITING_MAX) {
            throw Refusals.tooMany(
                    "Too many submissions",
                    WAITING_MAX + " of your submissions are already waiting. Submit again in a moment.");
        }
    }

    @Override
    public Optional<JudgingEventBroadcaster> follow(SubmissionId id) {
        return Optional.ofNullable(followed.get(id))
                .map(each -> each.events)
                .or(() -> jobs.has(id) ? Optional.of(watch(id, false)) : Optional.empty());
    }

    /// Starts following a submission. A worker may already have finished, so this reads the stored state after
    /// subscribing.
    private JudgingEventBroadcaster watch(SubmissionId id, boolean own) {
        Followed one = followed.computeIfAbsent(
                id,
                _ -> new Followed(
                        new JudgingEventBroadcaster(
                                id, Optional.empty(), own ? metrics.waitingStarted() : () -> {}, _ -> true),
                        own));
        if (closed) {
            end(id, new SubmissionEvent.Postponed());
        }
        later(() -> read(id));
        return one.events;
    }

    @Override
    public boolean has(SubmissionId id) {
        return followed.containsKey(id) || jobs.has(id);
    }

    @Override
    public void prepare(ExerciseId exercise, Language language) {
        later(() -> store.signals().send(JudgingNotifications.PREPARE, exercise.text() + " " + language.id()));
    }

    @Override
    public void recover() {
        attempt(() -> jobs.adopt(self.edition()));
        attempt(() -> jobs.addImported(self.edition()));
    }

    @Override
    public boolean isHandedOver() {
        return closed;
    }

    @Override
    public Optional<WorkerAvailability> workers() {
        return Optional.of(group.workers());
    }

    @Override
    public int size() {
        return followed.size();
    }

    private void step(String text) {
        JudgingNotifications.read(text).ifPresent(step -> {
            Followed one = followed.get(step.id());
            if (one != null && one.events.announced().isEmpty()) {
                one.started = true;
                one.events.tell(step.event());
            }
        });
    }

    /// Publishes only the stored judgement, so that all listeners get the same verdict.
    private void read(SubmissionId id) {
        Followed one = followed.get(id);
        if (one == null) {
            return;
        }
        Optional<Judged> judged = store.submissions().find(id).flatMap(StoredSubmission::judged);
        if (judged.filter(Judged::explained).isPresent()) {
            if (one.own) {
                metrics.judged(judged.get().judgement());
            }
            end(id, new SubmissionEvent.Judged(judged.get().judgement()));
        } else if (judged.isPresent() && one.events.announced().isEmpty()) {
            one.events.explaining(judged.get().judgement());
        }
    }

    private void catchUp() {
        followed.keySet().forEach(this::read);
    }

    /// One poll: sends this server's heartbeat, and reconciles the followed submissions with the job table.
    void look() {
        try {
            store.check();
            new ServerHeartbeatRegistry(store).heartbeat(self);
        } catch (StoreUnusableException _) {
            // An outdated server falls silent, so that the new ones adopt its jobs.
        }
        Map<SubmissionId, Followed> before = Map.copyOf(followed);
        List<Job> all = jobs.all();
        group.saw(all, new ServerHeartbeatRegistry(store).living(), self.edition());
        Map<SubmissionId, Job> byId = all.stream().collect(Collectors.toMap(Job::id, Function.identity()));
        before.forEach((id, one) -> {
            Job job = byId.get(id);
            if (job == null) {
                read(id);
                end(id, new SubmissionEvent.Postponed());
            } else if (one.events.announced().isEmpty()) {
                tell(one, job);
            }
        });
        warnOfStranded(all);
    }

    private void tell(Followed one, Job job) {
        one.looksStranded = job.stranded() ? one.looksStranded + 1 : 0;
        if (one.looksStranded >= STRANDED_MAX.dividedBy(ServerHeartbeatRegistry.BEAT)) {
            end(job.id(), new SubmissionEvent.Postponed());
        } else if (!job.taken()) {
            one.events.tell(new SubmissionEvent.Queued(job.ahead(), job.stranded()));
        } else if (!one.started) {
            one.events.tell(new SubmissionEvent.Compiling());
        }
        one.started = job.taken();
    }

    private void warnOfStranded(List<Job> all) {
        looksStranded = all.stream().anyMatch(Job::stranded) ? looksStranded + 1 : 0;
        if (looksStranded == 5) { // not at once: after an outage, workers need a moment to return
            log.warn(
                    "submissions are waiting, and no worker can take them: start one that has their"
                            + " language, the group's toolchains ({}), and the same version and content as this"
                            + " server (edition {})",
                    self.toolchains(),
                    self.edition());
        }
    }

    private void end(SubmissionId id, SubmissionEvent last) {
        Followed one = followed.remove(id);
        if (one != null) {
            one.events.tell(last);
        }
    }

    private void later(Runnable work) {
        thread.execute(() -> attempt(work));
    }

    /// Swallows failures; the next poll catches up.
    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (DatabaseDownException e) {
            group.databaseIsDown();
        } catch (RuntimeException e) {
            if (!closed) {
                log.warn("jobs can't be followed right now", e);
            }
        }
    }

    /// The jobs stay queued, and browsers can follow them through another server.
    @Override
    public void close() {
        closed = true;
        listening.forEach(DatabasePubSub.SignalSubscription::close);
        thread.shutdownNow();
        followed.keySet().forEach(id -> end(id, new SubmissionEvent.Postponed()));
        attempt(() -> new ServerHeartbeatRegistry(store).leave(self.name()));
    }
}
