package onsite.systemdesign;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import onsite.exercise.interview.Level;
import onsite.systemdesign.DesignInterview.Sample;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.faults.SimulationOutcome;

/// Content check: simulates an interview's sample designs. The reference must earn every measured point at any scale,
/// and each flawed design must fail only its own deep dive.
public final class SampleDesignVerifier {
    private final DesignInterview interview;
    private final List<String> complaints = new ArrayList<>();

    private SampleDesignVerifier(DesignInterview interview) {
        this.interview = interview;
    }

    /// Returns sentences that tell the author what to fix. Tries each level's smallest and largest scale.
    public static List<String> complaints(DesignInterview interview) {
        List<ScaleParameters> scales = new ArrayList<>();
        for (Level level : new TreeSet<>(interview.scale().keySet())) {
            List<ScaleParameters> all = ScaleRandomizer.all(interview, level);
            scales.addAll(List.of(all.getFirst(), all.getLast()));
        }
        return complaints(interview, scales);
    }

    public static List<String> complaints(DesignInterview interview, List<ScaleParameters> scales) {
        var proof = new SampleDesignVerifier(interview);
        scales.forEach(proof::reference);
        interview.flawed().forEach(proof::flawed);
        return List.copyOf(proof.complaints);
    }

    /// Such as `14 facts, 5 deep dives, 3 designs`.
    public static String contents(DesignInterview interview) {
        return "%s facts, %s deep dives, %s designs"
                .formatted(
                        interview.facts().size(),
                        interview.deepDives().size(),
                        1 + interview.flawed().size());
    }

    private void reference(ScaleParameters scale) {
        String file = "reference.yaml";
        CandidateDesign drawing = ReferenceDesign.of(interview, scale).drawing();
        var trial = new DesignSimulator(interview, scale, drawing);
        SimulationOutcome peak = check(file, drawing, scale, Optional.empty());
        if (!peak.meets(interview.objectives(), ServiceObjective.Measure.COST, scale)) {
            complain(file, "it costs too much", peak);
        }
        trial.lostMachine(peak)
                .ifPresent(lost -> complain(file, "it can't lose a machine of " + lost.getKey(), lost.getValue()));
    }

    /// Checks a flawed design at the scale closest to the load in its file.
    private void flawed(Sample flawed) {
        double load = DesignSimulator.load(flawed.architecture());
        ScaleParameters scale = ScaleRandomizer.ofSamples(interview).stream()
                .min(Comparator.comparingDouble(it -> Math.abs(interview.load(it) - load)))
                .orElseThrow();
        check(
                "the design that fails in " + flawed.fails().orElse(""),
                ReferenceDesign.read(flawed.text(), interview, scale),
                scale,
                flawed.fails());
    }

    /// @return the outcome at peak load
    private SimulationOutcome check(
            String file, CandidateDesign drawing, ScaleParameters scale, Optional<String> fails) {
        var trial = new DesignSimulator(interview, scale, drawing);
        SimulationOutcome peak = trial.peak();
        drawing.unmet().stream()
                .filter(need -> need.isVital() || !need.costs().equals(fails))
                .forEach(need -> complain(file, "it misses “" + need.says() + "”", peak));
        if (!peak.survives(interview.objectives(), scale) || peak.overloaded()) {
            complain(file, "it fails at peak", peak);
        }
        for (DeepDiveQuestion dive : interview.faults()) {
            SimulationOutcome outcome = trial.run(dive);
            boolean shouldFail = fails.equals(Optional.of(dive.id()));
            if (outcome.survives(interview.objectives(dive), scale) == shouldFail) {
                complain(file, (shouldFail ? "it survives " : "it fails in ") + dive.id(), outcome);
            }
        }
        return peak;
    }

    private void complain(String file, String what, SimulationOutcome outcome) {
        complaints.add("%s: %s at %s requests a second, where %s; busiest is %s"
                .formatted(
                        file,
                        what,
                        MetricFormat.count(outcome.load()),
                        MetricFormat.clause(outcome, interview.objectives(), interview.scale(Level.SENIOR)),
                        outcome.bottleneck()));
    }
}
