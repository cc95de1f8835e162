package onsite.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.grading.DesignMeasurementTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ScaleRandomizerTest {
    private static final DesignInterview SHORTENER = Candidate.interview("url-shortener");

    static Stream<String> systems() {
        return DesignMeasurementTest.systems();
    }

    @Test
    void theNextLoadIsThreeTimesAwayFromAnyLastOne() {
        int seed = 0;
        for (Level level : Level.values()) {
            for (ScaleParameters last : ScaleRandomizer.all(SHORTENER, level)) {
                ScaleParameters next = ScaleRandomizer.draw(SHORTENER, level, Optional.of(last), seed++);
                double ratio = SHORTENER.load(next) / SHORTENER.load(last);
                assertThat(Math.max(ratio, 1 / ratio)).isGreaterThan(2.99);
            }
        }
    }

    @Test
    void anInterviewKeepsTheNumbersOfItsSeed() {
        ScaleParameters drawn = ScaleRandomizer.draw(SHORTENER, Level.SENIOR, Optional.empty(), 7);
        assertThat(ScaleRandomizer.draw(SHORTENER, Level.SENIOR, Optional.empty(), 7))
                .isEqualTo(drawn);
        assertThat(new Candidate("url-shortener", ScaleRandomizer.text(drawn))
                        .now()
                        .scale())
                .isEqualTo(drawn);
    }

    /// The runs with these numbers are in `DesignSimulatorTest`.
    @Tag("long")
    @ParameterizedTest
    @MethodSource("systems")
    void withAnyNumbersTheReferenceDoesItsJobWithinBudget(String system) {
        DesignInterview interview = Candidate.interview(system);
        for (Level level : Level.values()) {
            for (ScaleParameters scale : ScaleRandomizer.all(interview, level)) {
                CandidateDesign drawing = ReferenceDesign.of(interview, scale).drawing();
                assertThat(drawing.unmet()).isEmpty();
                assertThat(drawing.cost()).isLessThan(scale.values().getOrDefault(ScaleRandomizer.BUDGET, 0.0));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("systems")
    void everyLevelCanEarnAllPoints(String system) {
        DesignInterview interview = Candidate.interview(system);
        assertThat(interview.estimates())
                .filteredOn(interview::counts)
                .hasSize(3)
                .anyMatch(Estimate::load);
        assertThat(interview.faults()).hasSize(2).allMatch(dive -> dive.when().isPresent());
        for (Level level : Level.values()) {
            assertThat(interview.deepDives(level)).anyMatch(DeepDiveQuestion::isGrowth);
            assertThat(interview.facts(level).stream().flatMap(fact -> fact.requirement().stream()))
                    .contains(HiddenRequirement.PEAK, HiddenRequirement.SPEED, HiddenRequirement.COST)
                    .containsAll(interview.faults().stream()
                            .map(DeepDiveQuestion::id)
                            .toList());
        }
    }
}
