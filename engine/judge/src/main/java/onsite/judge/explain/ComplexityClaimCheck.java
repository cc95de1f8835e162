package onsite.judge.explain;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.ComplexityClaim.Outcome;
import onsite.judge.explain.ComplexityCurveFit.Evidence;

/// Checks the candidate's claimed complexity against the measurements.
///
/// Uses the claim as the expected class of a [ComplexityCurveFit]. It's confirmed if at least one family fits it and
/// none contradicts it. It's refuted only if another class is certain: a worse one in any family, since the worst case
/// counts, or a better one in all. Otherwise it's inconclusive.
///
/// A claim that implies more steps than any CPU could run in the measured time is refuted without a fit.
///
/// n and n log n fit the same curves, as do some other neighbors, so the result lists the other classes that would also
/// be confirmed.
final class ComplexityClaimCheck {
    /// No machine finishes 2^200 steps, so code that handles a larger size isn't exponential.
    private static final long EXPONENTIAL_SIZE_MAX = 200;

    /// An upper bound even for SIMD operations on single bits.
    private static final double STEPS_PER_MICRO_MAX = 1e7;

    private static final double EXPONENTIAL_EXCESS_MIN = 1;

    private ComplexityClaimCheck() {}

    static ComplexityClaim check(ComplexityClass stated, ComplexityCurves curves) {
        Outcome outcome = outcome(stated, curves);
        List<ComplexityClass> others = switch (outcome) {
            case CONFIRMED ->
                Stream.of(ComplexityClass.values())
                        .filter(each -> each != stated)
                        .filter(each -> outcome(each, curves) == Outcome.CONFIRMED)
                        .toList();
            case REFUTED -> instead(stated, curves).stream().toList();
            case NOT_CLEAR -> List.of();
        };
        return new ComplexityClaim(stated, outcome, others);
    }

    private static Outcome outcome(ComplexityClass stated, ComplexityCurves curves) {
        if (isImpossible(stated, curves)) {
            return Outcome.REFUTED;
        }
        List<ComplexityCurveFit> fits = curves.fits(stated);
        List<ComplexityCurveFit> contradicting = fits.stream()
                .filter(fit -> contradicts(fit, stated, curves.evidence()))
                .toList();
        boolean inAll = !fits.isEmpty() && contradicting.size() == fits.size();
        if (inAll || contradicting.stream().anyMatch(fit -> fit.isSlowerThan(stated))) {
            return Outcome.REFUTED;
        }
        boolean shown = fits.stream().anyMatch(fit -> fit.measured().equals(Optional.of(stated)))
                && fits.stream().noneMatch(ComplexityCurveFit::isDoubtful);
        return shown ? Outcome.CONFIRMED : Outcome.NOT_CLEAR;
    }

    /// Exponential growth is detected from the curve's shape, which is enough to confirm a claim. Refuting one also
    /// takes a large excess.
    private static boolean contradicts(ComplexityCurveFit fit, ComplexityClass stated, Evidence evidence) {
        if (fit.measured().isEmpty() || fit.measured().get() == stated) {
            return false;
        }
        return fit.measured().get() != ComplexityClass.EXPONENTIAL
                || (fit.excess() > EXPONENTIAL_EXCESS_MIN && evidence.suffices(fit.samples()));
    }

    /// Whether every family has a size at which the claimed class couldn't have finished in the measured time.
    private static boolean isImpossible(ComplexityClass stated, ComplexityCurves curves) {
        return !curves.slowestFirst().isEmpty()
                && curves.slowestFirst().stream()
                        .allMatch(family -> family.stream().anyMatch(sample -> isImpossible(stated, sample)));
    }

    private static boolean isImpossible(ComplexityClass stated, ComplexitySample sample) {
        if (stated == ComplexityClass.EXPONENTIAL) {
            return sample.size() > EXPONENTIAL_SIZE_MAX;
        }
        double micros = sample.amount() + 1.0; // times are cut to whole ones
        return stated.logOfSteps((double) sample.size()) > Math.log(STEPS_PER_MICRO_MAX) + Math.log(micros);
    }

    /// The class that fits instead of the claimed one; of several, the one with the smallest excess.
    private static Optional<ComplexityClass> instead(ComplexityClass stated, ComplexityCurves curves) {
        Optional<ComplexityClass> certain = curves.fit(stated).measured();
        if (certain.isPresent() && certain.get() != stated) {
            return certain;
        }
        return Stream.of(ComplexityClass.values())
                .filter(each -> each != stated && outcome(each, curves) == Outcome.CONFIRMED)
                .min(Comparator.comparingDouble(
                        each -> Math.abs(curves.fit(each).excess())));
    }
}
