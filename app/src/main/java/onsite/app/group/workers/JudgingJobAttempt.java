package onsite.app.group.workers;

import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import onsite.app.platform.store.DatabaseDownException;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreBusyException;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.Graders;
import onsite.app.platform.submissions.JudgeJobQueue;
import onsite.app.platform.submissions.PauseRetryingGrader;
import onsite.app.platform.submissions.SubmissionEvent;
import onsite.app.platform.submissions.VerdictFilteringListener;
import onsite.app.platform.submissions.VerdictOnlyGrader;
import onsite.catalog.PackageReadResult;
import onsite.catalog.PastedPackage;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;

/// One attempt to judge a submission.
///
/// @param owner see [JudgingListener#owner]
/// @param steps receives progress events before the verdict
/// @param leave releases the slot, so that the next job can start
/// @param disturbed whether the worker is shutting down, or has stalled since the attempt began
record JudgingJobAttempt(
        SubmissionId id,
        String owner,
        Store store,
        Clock clock,
        Consumer<SubmissionEvent> steps,
        Runnable leave,
        BooleanSupplier disturbed,
        WorkerHealth.Job health,
        WorkerToolchains toolchains)
        implements JudgingListener {

    static final int TRIES = 3;

    private static final Duration PAUSE = Duration.ofMillis(300);

    /// @param failures how many earlier attempts ended without a judgement
    /// @return false if it has to be judged again, because of a shutdown, a stall, a fault or another toolchain
    boolean run(Graders graders, int failures) {
        try {
            Optional<StoredSubmission> stored =
                    persist(() -> store.submissions().find(id));
            Optional<Judgement> judgement =
                    stored.isPresent() ? judgeOrReturn(stored.get(), graders, failures) : Optional.empty();
            if (stored.isPresent() && judgement.isEmpty()) {
                return false;
            }
            return persist(() -> {
                new JudgeJobQueue(store).finish(id, judgement, clock.instant());
                return true;
            });
        } catch (InterruptedException e) {
            return false;
        } catch (RuntimeException e) {
            if (disturbed.getAsBoolean()) {
                return false;
            }
            throw e;
        }
    }

    /// @return empty if the job goes back to the queue
    private Optional<Judgement> judgeOrReturn(StoredSubmission stored, Graders graders, int failures)
            throws InterruptedException {
        Submission submission = stored.submission();
        if (failures >= TRIES) {
            return Optional.of(stored.judgement()
                    .orElseGet(() -> error(submission, TRIES + " tries to judge it ended without a result.")));
        }
        try {
            Judgement judgement = judge(stored, graders);
            if (isTrusted(judgement)) {
                return Optional.of(judgement);
            }
        } catch (RuntimeException e) {
            if (disturbed.getAsBoolean() || isTrusted(error(submission, e.toString()))) {
                throw e;
            }
        }
        return disturbed.getAsBoolean() || health.countReturn()
                ? Optional.empty()
                : Optional.of(stored.judgement()
                        .orElseGet(() -> error(submission, "the worker broke down each time it ran this code.")));
    }

    private Judgement judge(StoredSubmission stored, Graders graders) throws InterruptedException {
        Submission submission = stored.submission();
        ExerciseId exercise = submission.exercise();
        Optional<Grader> grader = graders.builtIn().apply(exercise);
        Optional<PastedPackage> carried =
                exercise.isPasted() ? persist(() -> new JudgeJobQueue(store).pasted(id)) : Optional.empty();
        if (carried.isPresent()) {
            PackageReadResult read = carried.get().read(exercise.slug());
            if (read.problem().isEmpty()) {
                return error(submission, read.diagnostics().getFirst().toString());
            }
            grader = read.problem().map(graders::grader);
        }
        var progress = new VerdictFilteringListener(this, _ -> true) {
            @Override
            public void accepted(int testsPassed) {
                if (toolchains.stillAllows(exercise, submission.language())) {
                    super.accepted(testsPassed);
                }
            }
        };
        return grader.isPresent()
                ? new PauseRetryingGrader(
                                VerdictOnlyGrader.ifImported(id, graders.noting(grader.get())), Clock.systemUTC())
                        .grade(submission, stored.scope(), progress)
                : error(submission, "this exercise no longer exists.");
    }

    /// A shutdown may kill the sandboxed program, which looks like a crash. A program starved of CPU looks as if it
    /// slept. A broken compiler looks like a compile error. Another release may even accept what the group's
    /// rejects.
    private boolean isTrusted(Judgement judgement) throws InterruptedException {
        if (!toolchains.stillAllows(judgement.exercise(), judgement.language())) {
            return false;
        }
        return judgement.verdict() == Verdict.ACCEPTED
                || (!disturbed.getAsBoolean() && !health.blamesMachine(judgement));
    }

    private static Judgement error(Submission submission, String reason) {
        return Judgement.error(submission, "Onsite couldn't judge this submission: " + reason, "");
    }

    /// Retries until the database is available, so that an outage loses no verdict.
    private <T> T persist(Supplier<T> work) throws InterruptedException {
        while (true) {
            try {
                return work.get();
            } catch (DatabaseDownException | DiskFullException | StoreBusyException e) {
                Thread.sleep(PAUSE);
            }
        }
    }

    /// Other people's verdicts and pages go first, unless a round needs the result.
    @Override
    public boolean awaitsMeasurements() {
        return isScored();
    }

    @Override
    public boolean isScored() {
        try {
            return store.submissions().mayBeOfRound(id);
        } catch (DatabaseDownException | StoreBusyException _) {
            return true; // measuring does no harm
        }
    }

    @Override
    public void compiling() {
        steps.accept(new SubmissionEvent.Compiling());
    }

    @Override
    public void running(int testsTotal) {
        tested(0, testsTotal);
    }

    @Override
    public void tested(int done, int testsTotal) {
        steps.accept(new SubmissionEvent.Running(done, testsTotal));
    }

    @Override
    public void remeasuring() {
        steps.accept(new SubmissionEvent.Remeasuring());
    }

    @Override
    public void accepted(int testsPassed) {
        steps.accept(new SubmissionEvent.Accepted(testsPassed));
    }

    @Override
    public void explaining(Judgement verdict) {
        try {
            if (isTrusted(verdict)) {
                persist(() -> {
                    new JudgeJobQueue(store).announce(id, verdict, clock.instant());
                    return true;
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        leave.run();
    }
}
