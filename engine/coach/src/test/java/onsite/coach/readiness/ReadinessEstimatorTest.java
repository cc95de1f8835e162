package onsite.coach.readiness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.mastery.BetaDistribution;
import onsite.coach.mastery.MasteryEstimator;
import onsite.coach.mastery.TopicMastery;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.Test;

class ReadinessEstimatorTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final TopicWeights CODING =
            new TopicWeights(InterviewSkillArea.CODING, Map.of("arrays", 3.0, "trees", 2.0, "graphs", 1.0));

    private static TopicMastery known(BetaDistribution now, BetaDistribution refreshed, String... fading) {
        return new TopicMastery(
                now, refreshed, 5, Stream.of(fading).map(ExerciseId::of).toList());
    }

    private static Map<String, TopicMastery> solid(int exercises) {
        Map<String, TopicMastery> all = new HashMap<>();
        CODING.weights().keySet().forEach(topic -> {
            BetaDistribution belief = MasteryEstimator.PRIOR.and(0.95, exercises);
            all.put(topic, known(belief, belief));
        });
        return all;
    }

    private static MockResult mock(double predicted, double outcome, int daysAgo) {
        return new MockResult(InterviewSkillArea.CODING, predicted, outcome, NOW.minus(Duration.ofDays(daysAgo)));
    }

    @Test
    void withoutPracticeItIsLowWideAndSaysWhy() {
        RoundReadiness coding = ReadinessEstimator.of(CODING, Map.of(), List.of(), NOW);

        assertThat(coding.chance()).isCloseTo(0.3, within(1e-9));
        assertThat(coding.high() - coding.low()).isGreaterThan(0.4);
        assertThat(coding.reason())
                .isEqualTo("You've practiced 0 of 3 topics. You haven't done a mock round yet, so the range"
                        + " is wide.");
    }

    @Test
    void practiceRaisesItAndNarrowsIt() {
        RoundReadiness little = ReadinessEstimator.of(CODING, solid(2), List.of(), NOW);
        RoundReadiness much = ReadinessEstimator.of(CODING, solid(20), List.of(), NOW);

        assertThat(much.chance()).isGreaterThan(little.chance());
        assertThat(much.low()).isGreaterThan(little.low());
        assertThat(much.high() - much.low()).isLessThan(little.high() - little.low());
    }

    @Test
    void mocksPutItRightAndMakeItSurer() {
        RoundReadiness before = ReadinessEstimator.of(CODING, solid(20), List.of(), NOW);
        double predicted = before.practice();
        List<MockResult> failed = List.of(mock(predicted, 0, 3), mock(predicted, 1 / 3.0, 2), mock(predicted, 0, 1));
        RoundReadiness after = ReadinessEstimator.of(CODING, solid(20), failed, NOW);
        List<MockResult> asForeseen = List.of(mock(0.5, 0, 3), mock(0.5, 1, 2));

        assertThat(after.chance()).isLessThan(before.chance() - 0.1);
        assertThat(after.practice()).isEqualTo(before.practice());
        assertThat(after.reason()).endsWith("Your 3 mock rounds went worse than expected.");
        assertThat(ReadinessCalibration.of(asForeseen, NOW).shift()).isCloseTo(0, within(0.05));
        assertThat(ReadinessCalibration.of(asForeseen, NOW).variance()).isLessThan(ReadinessCalibration.PRIOR_VARIANCE);
    }

    @Test
    void oldMocksCountLessAndOthersNotAtAll() {
        double recent = ReadinessCalibration.of(List.of(mock(0.8, 0, 1)), NOW).shift();
        double old = ReadinessCalibration.of(List.of(mock(0.8, 0, 300)), NOW).shift();
        var design = new MockResult(InterviewSkillArea.DESIGN, 0.8, 0, NOW);

        assertThat(recent).isLessThan(old);
        assertThat(old).isNegative();
        assertThat(ReadinessEstimator.of(CODING, solid(3), List.of(design), NOW))
                .isEqualTo(ReadinessEstimator.of(CODING, solid(3), List.of(), NOW));
    }

    /// Candidates whose practice promises far too much: their mocks find it out.
    @Test
    void calibrationFindsAShiftThatIsThere() {
        var random = new SplittableRandom(5);
        double shift = -1;
        List<MockResult> mocks = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            double predicted = random.nextDouble(0.2, 0.95);
            double truth = LogOdds.chance(LogOdds.log(predicted) + shift);
            mocks.add(mock(predicted, random.nextDouble() < truth ? 1 : 0, 0));
        }

        assertThat(ReadinessCalibration.of(mocks, NOW).shift()).isCloseTo(shift, within(0.25));
    }

    @Test
    void threeThingsAreNamedTheBestFirst() {
        Map<String, TopicMastery> mastery = solid(6);
        BetaDistribution faded = MasteryEstimator.PRIOR.and(0.5, 6);
        mastery.put("arrays", known(faded, MasteryEstimator.PRIOR.and(0.95, 6), "two-sum", "rotate"));
        mastery.remove("graphs");

        RoundReadiness coding = ReadinessEstimator.of(CODING, mastery, List.of(), NOW);

        assertThat(coding.raises()).hasSize(3);
        assertThat(coding.raises().getFirst().sentence()).startsWith("arrays: review 2 exercises before you forget (+");
        assertThat(coding.raises())
                .extracting(ReadinessTip::gain)
                .isSortedAccordingTo(java.util.Comparator.reverseOrder())
                .allMatch(gain -> gain > 0);
    }

    private static RoundReadiness round(InterviewSkillArea discipline, double chance, int practiced) {
        return new RoundReadiness(discipline, chance, chance, chance, chance, practiced, 0, "", List.of());
    }

    @Test
    void theSummarySaysWhereOneStands() {
        RoundReadiness coding = round(InterviewSkillArea.CODING, 0.7, 5);
        RoundReadiness design = round(InterviewSkillArea.DESIGN, 0.4, 2);
        RoundReadiness behavioral = round(InterviewSkillArea.BEHAVIORAL, 0.3, 0);

        assertThat(ReadinessEstimator.summary(List.of(design, coding), Set.of(), Set.of()))
                .containsExactly("Coding is on track.", "System design needs the most work.");
        assertThat(ReadinessEstimator.summary(List.of(behavioral, design, coding), Set.of(), Set.of()))
                .containsExactly("Coding is on track.", "You haven't tried behavioral questions yet.");
        assertThat(ReadinessEstimator.summary(List.of(design), Set.of(), Set.of()))
                .containsExactly("System design needs the most work.");
        assertThat(ReadinessEstimator.summary(List.of(coding), Set.of(), Set.of()))
                .containsExactly("You're on track.", "Keep it up.");
        assertThat(ReadinessEstimator.summary(List.of(behavioral), Set.of(), Set.of()))
                .containsExactly("Finish an exercise to see where you stand.");
    }

    @Test
    void ownRatingsNeverPutAnybodyOnTrack() {
        RoundReadiness behavioral = round(InterviewSkillArea.BEHAVIORAL, 0.9, 5);
        RoundReadiness design = round(InterviewSkillArea.DESIGN, 0.4, 2);
        Set<InterviewSkillArea> selfRated = Set.of(InterviewSkillArea.BEHAVIORAL);

        assertThat(ReadinessEstimator.summary(List.of(behavioral, design), selfRated, Set.of()))
                .containsExactly("System design needs the most work.");
        assertThat(ReadinessEstimator.summary(List.of(behavioral), selfRated, Set.of()))
                .containsExactly("It's going well.", "Ask a friend to grade a mock round.");
    }

    @Test
    void aLoopShowsItsWeakestRoundFirst() {
        var design = new TopicWeights(InterviewSkillArea.DESIGN, Map.of("caching", 1.0));
        List<RoundReadiness> rounds = ReadinessEstimator.ofLoop(
                List.of(InterviewSkillArea.CODING, InterviewSkillArea.DESIGN, InterviewSkillArea.DOMAIN),
                Map.of(InterviewSkillArea.CODING, CODING, InterviewSkillArea.DESIGN, design),
                solid(20),
                List.of(),
                NOW);

        assertThat(rounds)
                .extracting(RoundReadiness::discipline)
                .containsExactly(InterviewSkillArea.DESIGN, InterviewSkillArea.CODING);
        assertThat(rounds.getFirst().range()).matches("System design: \\d+–\\d+%");
    }
}
