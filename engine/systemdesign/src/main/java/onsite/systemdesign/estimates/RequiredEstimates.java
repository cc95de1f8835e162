package onsite.systemdesign.estimates;

import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.estimates.EstimateGrader.Grade;

/// The estimates that a candidate must make before drawing. Any stock design survives a small load, so a design only
/// counts if it was sized for this interview: the load and one more estimate must be close, and calculated from the
/// interviewer's numbers.
///
/// @param load is required even if it earns no point
/// @param counted the estimates that earn a point
/// @param derived the ids of the estimates that aren't guesses
/// @param isDemanded whether calculations are required. If not, a close load estimate is enough
public record RequiredEstimates(Grade load, List<Grade> counted, Set<String> derived, boolean isDemanded) {

    /// @param texts what the candidate typed, by the id of the estimate
    public static RequiredEstimates of(
            DesignInterview interview, ScaleParameters scale, Map<String, String> texts, boolean isDemanded) {
        List<Grade> all = EstimateGrader.ofTexts(interview, scale, texts);
        return new RequiredEstimates(
                all.stream()
                        .filter(grade -> grade.estimate().load())
                        .findFirst()
                        .orElseThrow(),
                all.stream().filter(grade -> interview.counts(grade.estimate())).toList(),
                UncalculatedEstimateDetector.derived(interview, scale, texts, all),
                isDemanded);
    }

    public List<Grade> others() {
        return counted.stream().filter(each -> !each.estimate().load()).toList();
    }

    public boolean isGuess(Grade grade) {
        return grade.written().isPresent() && !derived.contains(grade.estimate().id());
    }

    public boolean earns(Grade grade) {
        return grade.close() && !isGuess(grade);
    }

    public boolean hasLoad() {
        return isDemanded ? earns(load()) : load().close();
    }

    public boolean isDone() {
        return hasLoad() && (!isDemanded || others().stream().anyMatch(this::earns));
    }
}
