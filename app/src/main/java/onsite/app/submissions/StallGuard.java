package onsite.app.submissions;

import java.time.Clock;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Progress;
import onsite.exercise.Scope;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;

/// Judges again if a program ran out of time while this computer stood still. See [Stalls].
public record StallGuard(Grader grader, Clock clock) implements Grader {
    /// The last try counts, so that a computer that keeps stalling still gives a verdict.
    static final int TRIES = 3;

    private static final ScheduledExecutorService TICKS =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("ticking").factory());

    @Override
    public Judgement grade(Submission submission, Scope scope, Progress progress)
            throws InterruptedException {
        var stalls = new Stalls(clock);
        long tick = Stalls.TICK.toMillis();
        var ticking =
                TICKS.scheduleWithFixedDelay(stalls::count, tick, tick, TimeUnit.MILLISECONDS);
        try {
            for (int tries = 1; tries < TRIES; tries++) {
                int before = stalls.count();
                Predicate<Judgement> trusted =
                        each ->
                                each.verdict() != Verdict.TIME_LIMIT_EXCEEDED
                                        || stalls.count() == before;
                // Hold back a verdict that won't count, because an announced one never changes.
                var filter = new FilteredProgress(progress, trusted);
                Judgement judgement = grader.grade(submission, scope, filter);
                if (filter.hasAnnounced() || trusted.test(judgement)) {
                    return judgement;
                }
                progress.remeasuring();
            }
            return grader.grade(submission, scope, progress);
        } finally {
            ticking.cancel(false);
        }
    }
}
