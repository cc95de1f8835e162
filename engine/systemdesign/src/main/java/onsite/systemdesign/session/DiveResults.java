package onsite.systemdesign.session;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.faults.SimulationOutcome;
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

    /// Sentences about the busiest parts in a run.
    public String cause(DiveRun run) {
        String busiest = run.outcome().busy().entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(2)
                .map(part -> "%s was %s busy"
                        .formatted(MetricFormat.label(part.getKey()), MetricFormat.share(part.getValue())))
                .collect(Collectors.joining(", and "));
        return (session.faultTargets().orElse("") + " " + busiest + ".").strip();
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
