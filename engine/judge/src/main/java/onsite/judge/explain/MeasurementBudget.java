package onsite.judge.explain;

import java.time.Duration;
import onsite.runner.run.HarnessSession;

/// Tracks a measurement's use of its budget. Counts CPU time, so that a busy machine measures as well as an idle one,
/// just more slowly.
final class MeasurementBudget {
    private static final int WALL_TO_CPU_MAX = 60;

    private final HarnessSession session;
    private final long budgetNanos;
    private final long cpuBefore;
    private final long began = System.nanoTime();

    MeasurementBudget(HarnessSession session, Duration budget) {
        this.session = session;
        this.budgetNanos = budget.toNanos();
        this.cpuBefore = session.cpuNanos();
    }

    /// @param times multiplies the budget
    boolean isOver(double times) {
        return System.nanoTime() - began > WALL_TO_CPU_MAX * times * budgetNanos || cpuNanos() > times * budgetNanos;
    }

    long cpuNanos() {
        return session.cpuNanos() - cpuBefore;
    }
}
