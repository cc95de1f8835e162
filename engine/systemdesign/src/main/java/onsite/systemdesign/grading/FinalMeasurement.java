package onsite.systemdesign.grading;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// Simulates the final design: at peak, in each fault that the candidate ran, and without one machine.
public final class FinalMeasurement {
    /// In older events, marks the outcomes of the design without the settings that a model had noted.
    private static final String UNNOTED = "unnoted ";

    private FinalMeasurement() {}

    /// Takes seconds. Has no outcomes if the design can't run.
    public static DesignEvent.Measure of(DesignSession session) {
        List<DeepDiveQuestion> main = session.interview().faults();
        List<DeepDiveQuestion> faults = faults(session).stream()
                .filter(dive -> session.runs().tried(dive) || (session.isRepair() && main.contains(dive)))
                .toList();
        return new DesignEvent.Measure(
                List.of(),
                session.design()
                        .drawn((_, _) -> {})
                        .map(design ->
                                new DesignSimulator(session.interview(), session.scale(), design).measure(faults))
                        .orElse(Map.of()));
    }

    /// The deep dives that inject a fault.
    static List<DeepDiveQuestion> faults(DesignSession session) {
        return session.interview().deepDives().stream()
                .filter(dive -> session.interview().faults().contains(dive)
                        || (dive.event().isPresent() && !dive.isGrowth()))
                .toList();
    }

    /// The outcomes of the design as it was understood.
    public static Map<String, SimulationOutcome> outcomes(DesignEvent.Measure measure) {
        var outcomes = new LinkedHashMap<>(measure.outcomes());
        outcomes.keySet().removeIf(key -> key.startsWith(UNNOTED));
        return outcomes;
    }
}
