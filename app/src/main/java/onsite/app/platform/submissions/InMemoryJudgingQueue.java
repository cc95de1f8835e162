package onsite.app.platform.submissions;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.SubmissionLog;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.runner.ProgramRunner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The single-user judging queue, which uses the program runner's own in-memory queue. Stored submissions that a killed
/// server left behind are judged again.
final class InMemoryJudgingQueue implements JudgingQueue {
    private static final Logger log = LoggerFactory.getLogger(InMemoryJudgingQueue.class);
    private static final int BACKLOG = 8;
    private static final int BACKLOG_AT_ONCE = 6;

    private final Graders graders;
    private final BooleanSupplier mayRun;
    private final SubmissionLog kept;
    private final PendingJudgements owed;
    private final JudgingMetrics metrics;
    private final JudgingThreadPool live = new JudgingThreadPool();

    /// @param owed closed together with this
    InMemoryJudgingQueue(
            Graders graders,
            BooleanSupplier mayRun,
            SubmissionLog kept,
            PendingJudgements owed,
            JudgingMetrics metrics) {
        this.graders = graders;
        this.mayRun = mayRun;
        this.kept = kept;
        this.owed = owed;
        this.metrics = metrics;
    }

    @Override
    public void add(PersonId person, SubmissionId id, Submission submission, TestScope scope) {
        if (scope instanceof TestScope.All) {
            live.abandonMeasurements();
        }
        owed.add(person, id, submission, scope);
        start(
                id,
                Optional.of(person),
                graders.find(person, submission.exercise()).orElseThrow(),
                submission,
                scope);
    }

    @Override
    public void add(StoredSubmission stored) {
        kept.owe(stored.id());
        resume(stored.id(), each -> each.judged().isEmpty());
    }

    @Override
    public void admit() {
        if (!mayRun.getAsBoolean()) {
            throw SharedProgramRunner.refusal();
        }
        live.admit();
    }

    @Override
    public Optional<JudgingEventBroadcaster> follow(SubmissionId id) {
        resume(id, StoredSubmission::owed);
        return live.find(id);
    }

    @Override
    public boolean has(SubmissionId id) {
        return live.find(id).isPresent();
    }

    @Override
    public void prepare(ExerciseId exercise, Language language) {
        if (!ProgramRunner.isLazy()) {
            inBackground(exercise, grader -> grader.prepare(language));
        }
    }

    @Override
    public void prepare(PersonId person, Submission draft) {
        inBackground(draft.exercise(), grader -> grader.prepare(draft, JudgingEventBroadcaster.owner(person)));
    }

    /// Runs on a new thread, because the program runner may still be starting.
    private void inBackground(ExerciseId exercise, Consumer<Grader> work) {
        graders.find(PersonId.LOCAL, exercise)
                .ifPresent(
                        grader -> Thread.ofPlatform().daemon().name("preparing").start(() -> prepare(grader, work)));
    }

    private void prepare(Grader grader, Consumer<Grader> work) {
        try {
            if (mayRun.getAsBoolean()) {
                work.accept(grader);
            }
        } catch (RejectedExecutionException e) {
            // Onsite is shutting down, so no verdict will follow.
        }
    }

    /// Resumes one submission at a time, and only while nothing newer is being judged. With a backlog, it resumes
    /// several, so that the judge keeps its explanations short. If a user opens one of them, it's judged
    /// immediately. Imported solutions go last, and never several at once.
    @Override
    public void recover() {
        try {
            List<SubmissionId> all = owed.recover();
            Deque<SubmissionId> left = new ArrayDeque<>(all);
            left.removeIf(SubmissionId::wasImported);
            while (!left.isEmpty() && live.awaitFewerThan(left.size() > BACKLOG ? BACKLOG_AT_ONCE : 1)) {
                resume(left.remove(), StoredSubmission::owed);
            }
            all.stream().filter(SubmissionId::wasImported).forEach(left::add);
            while (!left.isEmpty() && live.awaitFewerThan(1)) {
                resume(left.remove(), StoredSubmission::owed);
            }
        } catch (RuntimeException e) {
            log.warn("unjudged submissions can't be recovered yet", e);
        }
    }

    /// Starts judging a stored submission, unless it's already claimed.
    private synchronized void resume(SubmissionId id, Predicate<StoredSubmission> wanted) {
        owed.claim(
                        id,
                        wanted.and(stored ->
                                graders.find(PersonId.LOCAL, stored.submission().exercise())
                                                .isPresent()
                                        && mayRun.getAsBoolean()))
                .ifPresent(stored -> start(
                        id,
                        Optional.empty(),
                        graders.find(PersonId.LOCAL, stored.submission().exercise())
                                .orElseThrow(),
                        stored.submission(),
                        stored.scope()));
    }

    private void start(
            SubmissionId id, Optional<PersonId> person, Grader grader, Submission submission, TestScope scope) {
        var judging = new JudgingEventBroadcaster(
                id, person, metrics.waitingStarted(), verdict -> owed.announce(id, verdict));
        live.start(judging, () -> run(grader, submission, scope, judging));
    }

    private SubmissionEvent run(
            Grader grader, Submission submission, TestScope scope, JudgingEventBroadcaster judging) {
        SubmissionId id = judging.id();
        Optional<Judgement> judgement;
        try {
            judgement =
                    live.judged(VerdictOnlyGrader.ifImported(id, graders.noting(grader)), submission, scope, judging);
        } catch (RuntimeException e) {
            // It stays claimed, because another try would fail, too.
            log.error("submission {} can't be judged before the next start", id, e);
            return new SubmissionEvent.Postponed();
        }
        if (judgement.isEmpty()) {
            owed.release(id);
            return new SubmissionEvent.Postponed();
        }
        metrics.judged(judgement.get());
        return SubmissionEvent.last(owed.finish(id, judgement.get()) ? judgement : judging.announced());
    }

    @Override
    public int size() {
        return live.size();
    }

    @Override
    public void close() {
        live.close();
        owed.close();
    }
}
