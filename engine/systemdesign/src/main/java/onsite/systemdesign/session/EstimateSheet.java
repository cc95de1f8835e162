package onsite.systemdesign.session;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.RequiredEstimates;

/// The estimates of one interview: what the candidate entered, and how much of it counts.
public final class EstimateSheet {

    private final DesignSession session;
    private final DesignProgress progress;

    EstimateSheet(DesignSession session, DesignProgress progress) {
        this.session = session;
        this.progress = progress;
    }

    /// Grades the candidate's estimates, as far as they can be evaluated.
    public List<EstimateGrader.Grade> grades() {
        return EstimateGrader.ofTexts(session.interview(), session.scale(), progress.estimates);
    }

    /// The steps in an estimate's field, as they're graded.
    ///
    /// @param names the results of earlier estimates
    public List<CalculationStep> steps(Estimate estimate, Map<String, Quantity> names) {
        return CalculationStep.steps(progress.estimates.getOrDefault(estimate.id(), ""), names);
    }

    public RequiredEstimates groundwork(Map<String, String> texts) {
        return RequiredEstimates.of(session.interview(), session.scale(), texts, session.needsGroundwork());
    }

    public RequiredEstimates groundwork() {
        return groundwork(progress.estimates);
    }

    /// Whether a simulation has shown the load, so that an estimate would come too late.
    public boolean areEstimatesFrozen() {
        return progress.isFrozen;
    }

    /// The candidate's calculations, by estimate id.
    public Map<String, String> estimates() {
        return Collections.unmodifiableMap(progress.estimates);
    }

    /// The main estimates whose fields are empty.
    public List<Estimate> missingEstimates() {
        return session.interview().estimates().stream()
                .filter(each -> session.interview().counts(each)
                        && progress.estimates.getOrDefault(each.id(), "").isBlank())
                .toList();
    }
}
