package onsite.systemdesign.session;

import static onsite.systemdesign.Facts.facts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import onsite.debrief.Fact;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.grading.PredictionComparison;
import onsite.systemdesign.interviewing.DesignProbes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DesignSessionTest {
    private static final String DESIGN = """
            components:
              service: {kind: service, machines: %d, calls: [cache]}
              cache: {kind: cache, machines: 3, misses: [db]}
              db: {kind: database, machines: %d}
            """;

    private final Candidate candidate = new Candidate("url-shortener");

    private Candidate finishes(String design) {
        return candidate.draws(design).runs("", Map.of()).goes(DesignPhase.DEEP_DIVE);
    }

    @Test
    void whenEverybodyGaveUpTheLatencyIsOverTwoSeconds() {
        var drowned = new SimulationOutcome(
                0, 7_000, 1, Double.POSITIVE_INFINITY, 0, "db", 100, Map.of(), List.of(), List.of(), 0, 0);
        assertThat(MetricFormat.words(drowned)).containsEntry("latency", "over 2 s");
    }

    @Test
    void aWrongLoadIsReportedButDoesntStopTheDrawing() {
        candidate.estimates("requests", "70/s").goes(DesignPhase.DESIGN);
        assertThat(candidate.now().step()).isEqualTo(DesignPhase.DESIGN);

        DesignMeasurement result = candidate
                .draws(DESIGN.formatted(6, 2))
                .runs("", Map.of())
                .estimates("requests", "7000/s")
                .ends();

        assertThat(result.works()).isTrue();
        assertThat(facts(result, "Estimate"))
                .containsExactly(new Fact(
                        "Estimate", "Off", "Requests at peak: your sheet has 70/s, and the right number is 7,014/s."));
    }

    @Test
    void nothingBreaksInADesignThatIsTooSmallAnyway() {
        candidate.prepares();
        assertThat(finishes(DESIGN.formatted(1, 2)).now().current()).isEmpty();
        assertThat(candidate.heard()).contains("your design handles only 2,000. Service is the bottleneck.");
        assertThat(finishes(DESIGN.formatted(6, 2)).now().current()).isPresent();
    }

    @Test
    void theWarningComesOnce() {
        candidate.prepares();
        assertThat(finishes(DESIGN.formatted(1, 2)).now().step()).isEqualTo(DesignPhase.DESIGN);
        assertThat(finishes(DESIGN.formatted(1, 2)).now().step()).isEqualTo(DesignPhase.DEEP_DIVE);
    }

    @Test
    void theInterviewerSaysWhatADesignDoesntDo() {
        candidate.prepares();
        finishes(DESIGN.formatted(6, 2).replace(", misses: [db]", ""));
        assertThat(candidate.heard()).startsWith("Something is missing. For every click");
    }

    @Test
    void aFixedDesignShowsItsResult() {
        candidate.prepares();
        finishes(DESIGN.formatted(6, 1)).runs("dead-cache", Map.of());
        assertThat(candidate.heard()).contains("% of requests failed");
        candidate.goes(DesignPhase.DESIGN).draws(DESIGN.formatted(6, 2)).runs("dead-cache", Map.of());
        assertThat(candidate.now().step()).isEqualTo(DesignPhase.DEEP_DIVE);
        assertThat(candidate.heard())
                .isEqualTo("It held. Tell me what could have gone wrong, and what in your design prevents it.");
    }

    @Test
    void aSkippedQuestionIsntAskedAgainAndAnExplanationGetsProbesButNoVerdict() {
        candidate.prepares();
        finishes(DESIGN.formatted(6, 2));
        for (int i = 0; i < 3; i++) {
            candidate.does(new DesignEvent.Next());
        }
        DeepDiveQuestion dive = candidate.now().current().orElseThrow();
        candidate.says("Random codes never collide.");
        assertThat(candidate.heard()).as("nobody replies").isEqualTo("Random codes never collide.");
        assertThat(candidate.now().answer(dive)).isEqualTo("Random codes never collide.");
        for (int i = 0; i < 4; i++) {
            candidate.does(DesignEvent.Talk.unprompted(
                    new DesignProbes(candidate.now()).next().orElseThrow()));
        }
        assertThat(new DesignProbes(candidate.now()).next()).isEmpty();
        assertThat(candidate.now().lines()).noneMatch(line -> line.words().contains(dive.strong()));
    }

    @ParameterizedTest
    @CsvSource({"20, true", "20 ms, true", "0.02 s, true", "15ms, true", "200, false", "fast, false"})
    void aPredictionCanHaveAnyUnit(String typed, boolean close) {
        DeepDiveQuestion dive = candidate.now().interview().faults().getFirst();
        var outcome = new SimulationOutcome(
                -1, 7_014, 0, 0.02, 0.02, "service", 16_000, Map.of(), List.of(), List.of(), 500, 0);
        var run = new DesignSession.DiveRun(Map.of("latency", typed), outcome, "", Instant.EPOCH);
        assertThat(PredictionComparison.isClose(dive.predict().getLast(), dive, run, candidate.now()))
                .isEqualTo(close);
        assertThat(MetricFormat.words(outcome)).containsEntry("errors", "0%");
    }
}
