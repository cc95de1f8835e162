package onsite.systemdesign.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Level;
import onsite.simulation.design.Architecture;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.InjectedFault;
import onsite.systemdesign.faults.SimulationOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultWordingTest {
    private static final String TWO_CACHES = """
            components:
              web: {kind: service, machines: 8, calls: [timelines, cache, {to: fanout, for: post, wait: false}]}
              cache: {kind: cache, machines: 4, misses: [store]}
              timelines: {kind: cache, machines: 4}
              fanout: {kind: worker, machines: 4, calls: [timelines]}
              store: {kind: database, machines: 4}
            """;

    private static Candidate drawing(String text) {
        return new Candidate("news-feed", "").prepares().draws(text).goes(DesignPhase.DEEP_DIVE);
    }

    @Test
    void aFaultNamesItsPartsBeforeThePrediction() {
        assertThat(drawing(TWO_CACHES).heard())
                .isEqualTo("The cache dies. In your drawing, this hits both Cache and Timelines. What happens?");
    }

    @Tag("long")
    @Test
    void aCacheWithNothingBehindItIsntBlamedOnTheDatabase() {
        Candidate candidate = drawing(TWO_CACHES).runs("dead-cache", Map.of());
        assertThat(candidate.ends().task()).contains("There's nothing behind Timelines");
    }

    @ParameterizedTest
    @CsvSource({"0.05, true", "1, false"})
    void anIdleDatabaseContradictsThePreparedExplanation(double busy, boolean contradicts) {
        DesignSession now = drawing(
                        TWO_CACHES.replace("machines: 4}\n  fanout", "machines: 4, misses: [store]}\n  fanout"))
                .now();
        var outcome =
                new SimulationOutcome(1, 100, 0.5, 1, 1, "web", 200, Map.of("store", busy), List.of(), List.of(), 1, 0);
        assertThat(FaultWording.of(now, now.current().orElseThrow())
                        .orElseThrow()
                        .isContradictedBy(outcome))
                .isEqualTo(contradicts);
    }

    /// A design may do without a cache, and then the fault hits its database.
    @Test
    void removingThePartThatHangsOrGetsSlowIsNoRepair() {
        List<String> escaped = new ArrayList<>();
        for (DesignInterview interview : Candidate.ALL.interviews().values()) {
            ScaleParameters scale = interview.scale(Level.SENIOR);
            Architecture whole = ReferenceDesign.read(interview.reference().text(), interview, scale)
                    .architecture();
            for (DeepDiveQuestion dive : interview.faults()) {
                DeepDiveQuestion.Event event = dive.event().orElseThrow();
                InjectedFault fault = FaultFactory.of(event, whole, interview, scale);
                if (!fault.hangs()
                        && event.set().flatMap(DeepDiveQuestion.Setting::slower).isEmpty()) {
                    continue;
                }
                String text = interview.reference().text();
                for (InjectedFault.Hit hit : fault.hit()) {
                    text = DiagramEditor.remove(text, hit.component());
                }
                CandidateDesign.read(text, interview, scale, (_, _) -> {})
                        .filter(rest -> rest.hint(Optional.of(dive)).isEmpty())
                        .ifPresent(_ -> escaped.add(interview.slug() + " " + dive.id()));
            }
        }
        assertThat(escaped).isEmpty();
    }
}
