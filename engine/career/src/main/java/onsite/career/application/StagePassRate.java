package onsite.career.application;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The pass rate of the candidate's applications at one stage.
///
/// Pending and withdrawn applications don't count. Those without news for a month count as rejections, because most
/// rejections are silent.
///
/// @param passed how many of `decided` passed
/// @param waiting how many are pending
public record StagePassRate(ApplicationStage stage, int passed, int decided, int waiting) {
    /// The z-score for 95% confidence.
    private static final double NINETY_FIVE_PERCENT = 1.959964;

    /// Probabilities from 0 to 1.
    public record Interval(double low, double high) {}

    /// The pass rate of each stage at which the company decides.
    public static List<StagePassRate> of(List<TrackedApplication> all, LocalDate today) {
        return Stream.of(ApplicationStage.APPLIED, ApplicationStage.SCREEN, ApplicationStage.ONSITE)
                .map(stage -> of(stage, all, today))
                .toList();
    }

    private static StagePassRate of(ApplicationStage stage, List<TrackedApplication> all, LocalDate today) {
        int passed = 0;
        int failed = 0;
        int waiting = 0;
        for (TrackedApplication each : all) {
            Application now = each.now();
            if (now.stage().compareTo(stage) > 0) {
                passed++;
            } else if (now.stage() == stage) {
                if (now.outcome() == ApplicationOutcome.REJECTED || each.isSilent(today)) {
                    failed++;
                } else if (now.isOpen()) {
                    waiting++;
                }
            }
        }
        return new StagePassRate(stage, passed, passed + failed, waiting);
    }

    /// The 95% Wilson score interval (Wilson, 1927); empty if nothing is decided yet.
    public Optional<Interval> confidenceInterval() {
        return decided == 0 ? Optional.empty() : Optional.of(wilson(passed, decided));
    }

    static Interval wilson(int passed, int n) {
        double rate = (double) passed / n;
        double z2 = NINETY_FIVE_PERCENT * NINETY_FIVE_PERCENT;
        double center = (rate + z2 / (2 * n)) / (1 + z2 / n);
        double half = NINETY_FIVE_PERCENT / (1 + z2 / n) * Math.sqrt(rate * (1 - rate) / n + z2 / (4.0 * n * n));
        return new Interval(Math.max(0, center - half), Math.min(1, center + half));
    }
}
