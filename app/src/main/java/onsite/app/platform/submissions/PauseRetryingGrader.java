package onsite.app.platform.submissions;

import java.time.Clock;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.sandbox.HostFailure;

/// A grader that retries if the program or its compiler may have timed out because this computer stalled. See
/// [ProcessPauseDetector]. Other [HostFailure] gets one retry.
public record PauseRetryingGrader(Grader grader, Clock clock) implements Grader {
    /// After this many tries, the result is a judge error.
    static final int TRIES = 3;

    private static final Set<Verdict> TIMED =
            Set.of(Verdict.TIME_LIMIT_EXCEEDED, Verdict.COMPILE_ERROR, Verdict.JUDGE_ERROR);

    private static final ScheduledExecutorService TICKS = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("ticking").factory());

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        var stalls = new ProcessPauseDetector(clock);
        long tick = ProcessPauseDetector.TICK.toMillis();
        var ticking = TICKS.scheduleWithFixedDelay(stalls::count, tick, tick, TimeUnit.MILLISECONDS);
        try {
            for (int tries = 1; tries <= TRIES; tries++) {
                int before = stalls.count();
                Predicate<Judgement> trusted = each -> !TIMED.contains(each.verdict()) || stalls.count() == before;
                // Hold back a verdict that won't count, because an announced one never changes.
                var filter = new VerdictFilteringListener(progress, trusted);
                Judgement judgement = grader.grade(submission, scope, filter);
                if (filter.hasAnnounced()) {
                    return judgement;
                }
                if (!trusted.test(judgement)) {
                    progress.remeasuring();
                } else if (tries > 1 || !HostFailure.prevented(judgement)) {
                    return judgement;
                }
            }
            return Judgement.error(submission, HostFailure.PAUSE.sentence(), "");
        } finally {
            ticking.cancel(false);
        }
    }
}
