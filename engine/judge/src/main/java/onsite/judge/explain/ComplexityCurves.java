package onsite.judge.explain;

import java.util.List;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.judge.explain.ComplexityCurveFit.Evidence;

/// The measurements of one submission: a curve for each scale family.
///
/// @param slowestFirst by the time at the largest size
record ComplexityCurves(List<List<ComplexitySample>> slowestFirst, Evidence evidence) {
    ComplexityCurves {
        slowestFirst = slowestFirst.stream().map(List::copyOf).toList();
    }

    /// The overall fit. A family that grows faster than expected takes precedence.
    ComplexityCurveFit fit(ComplexityClass expected) {
        List<ComplexityCurveFit> fits = fits(expected);
        for (ComplexityCurveFit fit : fits) {
            if (fit.isSlowerThan(expected)) {
                return fit;
            }
        }
        if (fits.stream().anyMatch(ComplexityCurveFit::isDoubtful)) {
            return fits.getFirst().notClear();
        }
        for (ComplexityCurveFit fit : fits) {
            if (fit.measured().equals(Optional.of(expected))) {
                return fit;
            }
        }
        return fits.getFirst();
    }

    List<ComplexityCurveFit> fits(ComplexityClass expected) {
        return slowestFirst.stream()
                .map(each -> ComplexityCurveFit.of(expected, each, evidence))
                .toList();
    }

    /// Whether every family fits this complexity class.
    boolean allShow(ComplexityClass growth) {
        return fits(growth).stream().allMatch(fit -> fit.measured().equals(Optional.of(growth)));
    }

    Optional<ComplexityClaim> check(Optional<ComplexityClass> stated) {
        return stated.map(growth -> ComplexityClaimCheck.check(growth, this));
    }

    static MeasuredComplexity complexity(
            ComplexityClass expected, ComplexityCurveFit fit, Optional<ComplexityClaim> statement) {
        List<MeasuredComplexity.Point> points = fit.samples().stream()
                .map(each -> new MeasuredComplexity.Point(each.size(), each.amount()))
                .toList();
        return new MeasuredComplexity(expected, fit.measured(), fit.exponent(), points)
                .withStatement(statement.map(found -> inOneVoice(found, fit)));
    }

    /// Makes a refuted claim name only the measured class, so that the two results agree.
    private static ComplexityClaim inOneVoice(ComplexityClaim found, ComplexityCurveFit fit) {
        return found.outcome() == ComplexityClaim.Outcome.REFUTED
                        && fit.measured()
                                .filter(named -> named != found.stated())
                                .isPresent()
                ? new ComplexityClaim(
                        found.stated(), found.outcome(), List.of(fit.measured().orElseThrow()))
                : found;
    }
}
