package onsite.systemdesign.session;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.routes.ResultAssumptions;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// What the simulations of one interview's deep dives have shown, and what the candidate predicted.
public final class DiveResults {

    private final DesignSession session;
    private final DesignProgress progress;

    DiveResults(DesignSession session, DesignProgress progress) {
        this.session = session;
        this.progress = progress;
    }

    /// A run's result as a sentence or two.
    public String result(DeepDiveQuestion dive, DiveRun run) {
        SimulationOutcome outcome = run.outcome();
        if (dive.isGrowth()) {
            return session.scale().fill(DesignInterviewer.BOTTLENECK, MetricFormat.words(outcome));
        }
        String verdict = failed(dive, run) ? "It didn't hold. " : "It held. ";
        if (!run.unmet().isEmpty()) {
            return verdict + run.unmet();
        }
        return verdict
                + MetricFormat.sentence(
                        MetricFormat.clause(dive, outcome, session.interview().objectives(dive), session.scale()));
    }

    /// Describes a run of the design as it is now, for a model that asked for it.
    ///
    /// @param dive empty for the busiest hour
    /// @param unmet a question about a requirement that the design doesn't meet, or empty
    public DesignEvent.Simulate describe(Optional<DeepDiveQuestion> dive, SimulationOutcome outcome, String unmet) {
        ResultAssumptions assumptions = session.review().assumptions().orElseThrow();
        String id = dive.map(DeepDiveQuestion::id).orElse("");
        if (!unmet.isEmpty()) {
            String words = "That run doesn't count, because something is missing. " + unmet;
            return new DesignEvent.Simulate(id, outcome, unmet, words, assumptions.ofMissingPath(false));
        }
        List<String> assumed = assumptions.ofSuccess();
        if (misses(dive, outcome)) {
            assumed = dive.map(it -> assumptions.ofFailedFault(it, outcome))
                    .orElseGet(() -> assumptions.ofFailedRun(outcome));
        }
        String words = dive.map(it -> underFault(it, outcome)).orElseGet(() -> atPeak(outcome));
        return new DesignEvent.Simulate(id, outcome, unmet, words + " " + busiest(outcome), assumed);
    }

    /// Whether a run missed an objective. Growth has none.
    ///
    /// @param dive empty for the busiest hour
    public boolean misses(Optional<DeepDiveQuestion> dive, SimulationOutcome outcome) {
        return dive.map(it ->
                        !it.isGrowth() && !outcome.survives(session.interview().objectives(it), session.scale()))
                .orElseGet(() -> outcome.capacity() < outcome.load()
                        || !outcome.survives(session.interview().objectives(), session.scale()));
    }

    private String underFault(DeepDiveQuestion dive, SimulationOutcome outcome) {
        String result = result(dive, new DiveRun(Map.of(), outcome, "", session.latest()));
        if (dive.isGrowth()) {
            return "Simulated: traffic grew. " + result;
        }
        String targets = FaultWording.of(session, dive)
                .flatMap(FaultWording::targets)
                .map(it -> it + " ")
                .orElse("");
        return "Simulated: %s. %s%s".formatted(session.fitted(dive).happened(), targets, result);
    }

    private String atPeak(SimulationOutcome outcome) {
        String clause = MetricFormat.clause(outcome, session.interview().objectives(), session.scale());
        return "Simulated: the peak of %s requests a second. %s %s"
                .formatted(
                        MetricFormat.count(outcome.load()),
                        misses(Optional.empty(), outcome) ? "It didn't hold." : "It held.",
                        MetricFormat.sentence(clause));
    }

    private static String busiest(SimulationOutcome outcome) {
        return outcome.busy().entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(2)
                .map(part -> "%s was %s busy."
                        .formatted(MetricFormat.label(part.getKey()), MetricFormat.share(part.getValue())))
                .collect(Collectors.joining(" "));
    }

    public boolean failed(DeepDiveQuestion dive, DiveRun run) {
        return !run.unmet().isEmpty()
                || !run.outcome().survives(session.interview().objectives(dive), session.scale());
    }

    /// Whether the design didn't survive the latest run of a deep dive.
    public boolean failed(DeepDiveQuestion dive) {
        return last(dive).filter(run -> failed(dive, run)).isPresent();
    }

    public Optional<DiveRun> last(DeepDiveQuestion dive) {
        return progress.runs.last(dive);
    }

    /// Whether the open deep dive has a fault whose result the candidate hasn't seen.
    public boolean takesPredictions() {
        return session.discussed()
                .filter(dive -> dive.event().isPresent() && !progress.runs.hasShown(dive))
                .isPresent();
    }

    /// The predictions to store with the next run. Only the first one has any.
    public Map<String, String> predictionsFor(DeepDiveQuestion dive) {
        return progress.runs.first(dive).isEmpty() ? progress.observations.predicted(dive) : Map.of();
    }
}
