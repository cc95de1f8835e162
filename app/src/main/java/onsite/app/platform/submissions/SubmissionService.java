package onsite.app.platform.submissions;

import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.SubmissionLog;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// Accepts submissions, has them judged, and notifies listeners. Thread-safe.
public final class SubmissionService implements AutoCloseable {
    private final Graders graders;
    private final BooleanSupplier mayRun;
    private final SubmissionLog kept;
    private final JudgingQueue queue;
    private final JudgingMetrics metrics;
    private final Clock clock;
    private final RandomGenerator random;

    /// Runs the command line's submissions, which aren't stored.
    private final JudgingThreadPool unstored = new JudgingThreadPool();

    private final ScheduledExecutorService recovery = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("recovery").factory());

    /// For a single user.
    ///
    /// @param mayRun see [SharedProgramRunner#mayRun]; while it's false, stored submissions wait
    /// @param claims closed together with this
    public SubmissionService(
            Graders graders,
            BooleanSupplier mayRun,
            SubmissionLog kept,
            JudgingLocks claims,
            JudgingMetrics metrics,
            Clock clock,
            RandomGenerator random) {
        this(
                graders,
                mayRun,
                kept,
                new InMemoryJudgingQueue(graders, mayRun, kept, new PendingJudgements(kept, claims, clock), metrics),
                metrics,
                clock,
                random);
    }

    /// For a group, whose workers judge what is stored.
    ///
    /// @param store on PostgreSQL
    /// @param edition identifies this server's program and content; only workers with the same one
    ///   take its jobs
    public static SubmissionService ofGroup(
            Graders graders,
            BooleanSupplier mayRun,
            Store store,
            String edition,
            GroupToolchains toolchains,
            JudgingMetrics metrics,
            Clock clock,
            RandomGenerator random) {
        var queue = new DatabaseJudgingQueue(store, edition, toolchains, metrics, clock);
        return new SubmissionService(graders, mayRun, store.submissions(), queue, metrics, clock, random);
    }

    private SubmissionService(
            Graders graders,
            BooleanSupplier mayRun,
            SubmissionLog kept,
            JudgingQueue queue,
            JudgingMetrics metrics,
            Clock clock,
            RandomGenerator random) {
        this.graders = graders;
        this.mayRun = mayRun;
        this.kept = kept;
        this.queue = queue;
        this.metrics = metrics;
        this.clock = clock;
        this.random = random;
    }

    /// Whether this built-in exercise takes code submissions.
    public boolean judges(ExerciseId exercise) {
        return graders.builtIn().apply(exercise).isPresent();
    }

    /// Whether a pasted problem has generated tests that may run here, but haven't passed their check yet.
    public boolean needsCheck(Problem problem) {
        return problem.runsGeneratedCode()
                && mayRun.getAsBoolean()
                && graders.judge().get().pastedCheck().isDue(problem);
    }

    /// Warms up the judge for an exercise. Returns immediately.
    public void prepare(ExerciseId exercise, Language language) {
        if (judges(exercise) || exercise.isPasted()) {
            queue.prepare(exercise, language);
        }
    }

    /// Compiles a saved draft of a problem, in case it's submitted next. Returns immediately.
    public void prepare(PersonId person, Slug problem, Language language, String source) {
        Submission draft;
        try {
            draft = Submission.of(problem, language, source);
        } catch (IllegalArgumentException _) {
            return; // empty, for example, which a draft may be
        }
        queue.prepare(person, draft);
    }

    /// Stores the submission, and starts judging it.
    ///
    /// @param person who submitted it
    /// @return its id; it's now guaranteed a judgement, even if the process dies
    /// @throws RefusalException if too many are waiting, the exercise is unknown, or Onsite is shutting down
    public SubmissionId submit(PersonId person, Submission submission, TestScope scope) {
        var _ = known(person, submission.exercise());
        queue.admit();
        SubmissionId id = nextId();
        queue.add(person, id, submission, scope);
        return id;
    }

    /// Judges a stored submission that has no judgement, such as an imported one. Does nothing if
    /// it has one, or is being judged.
    ///
    /// @throws RefusalException as [#submit] does
    public void judge(StoredSubmission stored) {
        if (stored.judged().isEmpty()) {
            var _ = known(
                    kept.owner(stored.id()).orElseThrow(), stored.submission().exercise());
            queue.admit();
            queue.add(stored);
        }
    }

    /// Judges a submission on all tests without storing it. Notifies the listener as [#listen]
    /// does.
    ///
    /// @return a subscription; close it to stop listening
    /// @throws RefusalException as [#submit] does
    public Subscription judge(
            PersonId person, SubmissionId id, Submission submission, Consumer<SubmissionEvent> listener) {
        return judge(id, submission, grader(person, submission.exercise()), listener);
    }

    /// Judges without storing, and stops at the verdict.
    public Subscription judgeWithoutExplaining(
            PersonId person, SubmissionId id, Submission submission, Consumer<SubmissionEvent> listener) {
        return judge(id, submission, VerdictOnlyGrader.onAllTests(grader(person, submission.exercise())), listener);
    }

    private Subscription judge(
            SubmissionId id, Submission submission, Grader grader, Consumer<SubmissionEvent> listener) {
        unstored.admit();
        var judging =
                new JudgingEventBroadcaster(id, Optional.of(PersonId.LOCAL), metrics.waitingStarted(), verdict -> true);
        judging.markAwaited();
        judging.listen(listener);
        unstored.start(
                judging,
                () -> SubmissionEvent.last(
                        unstored.judged(graders.noting(grader), submission, new TestScope.All(), judging)));
        return () -> {
            judging.leave(listener);
            judging.abandon();
        };
    }

    public SubmissionId nextId() {
        return SubmissionId.next(clock.instant(), random);
    }

    /// A grader for code that isn't the candidate's attempt at the exercise, and isn't stored. It runs on this
    /// server, even in a group.
    ///
    /// @throws RefusalException if the exercise has no grader, or no code may run
    public Grader grader(PersonId person, ExerciseId exercise) {
        requireRunning();
        return known(person, exercise);
    }

    /// The same for a built-in exercise.
    public Grader grader(ExerciseId exercise) {
        requireRunning();
        return graders.builtIn().apply(exercise).orElseThrow(() -> unknown(exercise));
    }

    private void requireRunning() {
        if (!mayRun.getAsBoolean()) {
            throw SharedProgramRunner.refusal();
        }
    }

    private Grader known(PersonId person, ExerciseId exercise) {
        return graders.find(person, exercise).orElseThrow(() -> unknown(exercise));
    }

    private static RefusalException unknown(ExerciseId exercise) {
        return Refusals.unavailable("Unavailable", "Onsite can't judge '" + exercise.shortText() + "'.");
    }

    /// Keeps measuring the submission's complexity even if the user submits again, or others are waiting.
    public void keepMeasuring(SubmissionId id) {
        queue.follow(id).ifPresent(JudgingEventBroadcaster::markScored);
    }

    /// Blocks until an announced verdict is explained, for at most `max`.
    public void awaitExplanation(SubmissionId id, Duration max) {
        if (kept.find(id)
                .flatMap(StoredSubmission::judged)
                .filter(each -> !each.explained())
                .isPresent()) {
            queue.follow(id)
                    .ifPresent(judging -> judging.end()
                            .copy()
                            .completeOnTimeout(new SubmissionEvent.Postponed(), max.toMillis(), TimeUnit.MILLISECONDS)
                            .join());
        }
    }

    /// Blocks until the judgement is complete.
    ///
    /// @return empty if it's postponed until the next start, or until there's disk space
    public Optional<Judgement> await(SubmissionId id) {
        Optional<JudgingEventBroadcaster> underWay = queue.follow(id);
        underWay.ifPresent(JudgingEventBroadcaster::markAwaited);
        return underWay.map(judging -> judging.end().join() instanceof SubmissionEvent.Judged(var judgement)
                        ? Optional.of(judgement)
                        : Optional.<Judgement>empty())
                .orElseGet(() -> kept.find(id).flatMap(StoredSubmission::judgement));
    }

    /// Subscribes to a submission's events, replaying past ones first. A judged submission has just one event.
    ///
    /// The listener is called from the judging thread and must be quick. If it throws, it's unsubscribed.
    ///
    /// @return the subscription; empty if there's no such submission
    public Optional<Subscription> listen(SubmissionId id, Consumer<SubmissionEvent> listener) {
        Optional<JudgingEventBroadcaster> judging = queue.follow(id);
        if (judging.isPresent()) {
            judging.get().listen(listener);
            return Optional.of(() -> judging.get().leave(listener));
        }
        return kept.find(id).map(stored -> {
            listener.accept(SubmissionEvent.last(stored.judgement()));
            return () -> {};
        });
    }

    /// Close to unsubscribe.
    @FunctionalInterface
    public interface Subscription extends AutoCloseable {
        @Override
        void close();
    }

    /// Resumes the submissions orphaned by a killed server: now, and then periodically.
    public void recoverEvery(Duration pause) {
        var _ = recovery.scheduleWithFixedDelay(this::recover, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Has the solutions from [SubmissionLog#acceptImported] judged, behind all other work. Call it after their
    /// transaction has ended. Returns immediately.
    public void judgeImported() {
        try {
            recovery.execute(this::recover);
        } catch (RejectedExecutionException _) {
            // Onsite is shutting down, and the next start finds them.
        }
    }

    boolean isHandedOver() {
        return queue.isHandedOver();
    }

    void recover() {
        queue.recover();
    }

    /// Whether a verdict will arrive without another request.
    public boolean awaited(SubmissionId id) {
        return queue.has(id)
                || kept.find(id)
                        .filter(stored ->
                                // The verdict may have arrived since the caller checked.
                                stored.judged().isPresent()
                                        || stored.owed()
                                                && kept.owner(id)
                                                        .flatMap(person -> graders.find(
                                                                person,
                                                                stored.submission()
                                                                        .exercise()))
                                                        .isPresent())
                        .isPresent();
    }

    /// Empty for a single user, who needs no workers.
    public Optional<WorkerAvailability> workers() {
        return queue.workers();
    }

    /// The number of submissions being judged.
    public int underWay() {
        return queue.size() + unstored.size();
    }

    /// Stops accepting submissions, waits briefly for the running ones, and leaves the rest to the next start.
    @Override
    public void close() {
        recovery.shutdownNow();
        queue.close();
        unstored.close();
    }
}
