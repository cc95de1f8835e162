package onsite.app.platform.submissions;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;

/// Forwards every step, but only the verdicts that pass a filter.
public class VerdictFilteringListener implements JudgingListener {
    private final JudgingListener progress;
    private final Predicate<Judgement> filter;
    private Optional<Judgement> announced = Optional.empty();

    public VerdictFilteringListener(JudgingListener progress, Predicate<Judgement> filter) {
        this.progress = progress;
        this.filter = filter;
    }

    /// The verdict that has passed the filter.
    Optional<Judgement> announced() {
        return announced;
    }

    @Override
    public String owner() {
        return progress.owner();
    }

    @Override
    public boolean awaitsMeasurements() {
        return progress.awaitsMeasurements();
    }

    @Override
    public boolean isScored() {
        return progress.isScored();
    }

    @Override
    public boolean stopsAtFirstFailure() {
        return progress.stopsAtFirstFailure();
    }

    @Override
    public boolean allowsAnyOutput() {
        return progress.allowsAnyOutput();
    }

    @Override
    public CompletableFuture<?> abandoned() {
        return progress.abandoned();
    }

    @Override
    public void queued(int ahead) {
        progress.queued(ahead);
    }

    @Override
    public void compiling() {
        progress.compiling();
    }

    @Override
    public void running(int testsTotal) {
        progress.running(testsTotal);
    }

    @Override
    public void tested(int done, int testsTotal) {
        progress.tested(done, testsTotal);
    }

    @Override
    public void remeasuring() {
        progress.remeasuring();
    }

    @Override
    public void accepted(int testsPassed) {
        progress.accepted(testsPassed);
    }

    @Override
    public void explaining(Judgement verdict) {
        if (filter.test(verdict)) {
            announced = Optional.of(verdict);
            progress.explaining(verdict);
        }
    }
}
