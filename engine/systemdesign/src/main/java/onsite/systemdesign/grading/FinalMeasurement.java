package onsite.systemdesign.grading;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// Runs the scored simulations on the final design, and finds out which of a model's notes the points depend on.
public final class FinalMeasurement {

    /// Marks the outcomes of the design without any noted setting.
    private static final String UNNOTED = "unnoted ";

    private final DesignSession session;
    private final List<Decision> noted;

    /// Many settings don't change what's simulated.
    private final Map<CandidateDesign, Map<String, SimulationOutcome>> known = new HashMap<>();

    private FinalMeasurement(DesignSession session) {
        this.session = session;
        noted = session.isRepair() ? List.of() : new ModelClaims(session).settings();
    }

    /// Takes seconds. Has no outcomes if the design can't run.
    public static DesignEvent.Measure of(DesignSession session) {
        return new FinalMeasurement(session).measure();
    }

    /// The outcomes of the design as it was understood.
    public static Map<String, SimulationOutcome> outcomes(DesignEvent.Measure measure) {
        var outcomes = new LinkedHashMap<>(measure.outcomes());
        outcomes.keySet().removeIf(key -> key.startsWith(UNNOTED));
        return outcomes;
    }

    /// The outcomes without the settings that only a model has noted.
    public static Map<String, SimulationOutcome> unnotedOutcomes(DesignEvent.Measure measure) {
        Map<String, SimulationOutcome> outcomes = new LinkedHashMap<>();
        measure.outcomes().forEach((key, outcome) -> {
            if (key.startsWith(UNNOTED)) {
                outcomes.put(key.substring(UNNOTED.length()), outcome);
            }
        });
        return outcomes.isEmpty() ? measure.outcomes() : outcomes;
    }

    private DesignEvent.Measure measure() {
        var outcomes = new LinkedHashMap<>(simulate(List.of()));
        if (noted.isEmpty()) {
            return new DesignEvent.Measure(List.of(), outcomes);
        }
        simulate(noted).forEach((key, outcome) -> outcomes.put(UNNOTED + key, outcome));
        List<Decision> needless = new ArrayList<>();
        drop(noted, needless, points(List.of()));
        return new DesignEvent.Measure(
                needless.stream().map(each -> each.subject().id()).toList(), outcomes);
    }

    /// Adds those of the settings that the design can do without. Usually only one or two matter, so it bisects.
    private void drop(List<Decision> settings, List<Decision> needless, int points) {
        List<Decision> without = new ArrayList<>(needless);
        without.addAll(settings);
        if (points(without) >= points) {
            needless.addAll(settings);
        } else if (settings.size() > 1) {
            drop(settings.subList(0, settings.size() / 2), needless, points);
            drop(settings.subList(settings.size() / 2, settings.size()), needless, points);
        }
    }

    /// One more for a yes, because a duplicate effect rules that out whatever the points are.
    private int points(List<Decision> without) {
        DesignScorecard marks = DesignScorecard.of(session.without(without, simulate(without)));
        return marks.points() + (marks.vote().filter(Grade::isForHiring).isPresent() ? 1 : 0);
    }

    private Map<String, SimulationOutcome> simulate(List<Decision> without) {
        Optional<CandidateDesign> design = (without.isEmpty() ? session : session.without(without, Map.of()))
                .design()
                .drawn((_, _) -> {});
        return design.map(it -> known.computeIfAbsent(it, this::simulate)).orElse(Map.of());
    }

    private Map<String, SimulationOutcome> simulate(CandidateDesign design) {
        List<DeepDiveQuestion> faults = session.interview().faults().stream()
                .filter(dive -> session.isRepair() || session.runs().tried(dive))
                .toList();
        return new DesignSimulator(session.interview(), session.scale(), design).measure(faults);
    }
}
