package onsite.systemdesign.session;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.interviewer.Observation;
import onsite.systemdesign.estimates.CalculationStep;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.EstimateReading;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.RequiredEstimates;

/// The estimates of one interview: what the candidate entered or said, and how much of it counts.
public final class EstimateSheet {

    private final DesignSession session;
    private final DesignProgress progress;

    EstimateSheet(DesignSession session, DesignProgress progress) {
        this.session = session;
        this.progress = progress;
    }

    /// Grades the candidate's estimates, as far as they can be evaluated.
    public List<EstimateGrader.Grade> grades() {
        return EstimateGrader.ofTexts(
                session.interview(),
                session.scale(),
                EstimateReading.calculations(session.interview(), progress.estimates));
    }

    /// The steps in an estimate's field, as they're graded.
    ///
    /// @param names the results of earlier estimates
    public List<CalculationStep> steps(Estimate estimate, Map<String, Quantity> names) {
        return EstimateReading.of(progress.estimates.getOrDefault(estimate.id(), ""), estimate, names)
                .steps(names);
    }

    public RequiredEstimates groundwork(Map<String, String> texts) {
        return RequiredEstimates.of(
                session.interview(),
                session.scale(),
                EstimateReading.calculations(session.interview(), texts),
                session.needsGroundwork());
    }

    public RequiredEstimates groundwork() {
        return groundwork(countedEstimates());
    }

    /// Whether a simulation has shown the load, so that an estimate would come too late.
    public boolean areEstimatesFrozen() {
        return progress.frozen.isPresent();
    }

    public Map<String, String> countedEstimates() {
        return progress.frozen.orElseGet(progress::snapshot).estimates();
    }

    /// The candidate's calculations, by estimate id.
    public Map<String, String> estimates() {
        return Collections.unmodifiableMap(progress.estimates);
    }

    /// The same, with those that are only proposed.
    public Map<String, String> heardEstimates() {
        var all = new LinkedHashMap<>(progress.estimates);
        progress.observations.proposedEstimates().forEach(each -> all.put(each.id(), each.calculation()));
        return all;
    }

    public boolean hasAllEstimates() {
        return missingEstimates().isEmpty();
    }

    /// The estimates that would earn a point, and that the interviewer hasn't heard.
    public List<Estimate> missingEstimates() {
        return session.interview().estimates().stream()
                .filter(each -> session.interview().counts(each)
                        && heardEstimates().getOrDefault(each.id(), "").isBlank())
                .toList();
    }

    /// An estimate's result, such as `7,083/s`; empty if the calculation has none.
    public String resultOf(Observation.Estimate heard) {
        return session.interview().estimates().stream()
                .filter(each -> each.id().equals(heard.id()))
                .flatMap(each ->
                        EstimateReading.of(heard.calculation(), each, Map.of())
                                .result(Map.of())
                                .map(each::words)
                                .stream())
                .findFirst()
                .orElse("");
    }
}
