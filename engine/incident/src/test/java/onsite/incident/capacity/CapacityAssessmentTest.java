package onsite.incident.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import onsite.coach.memory.Rating;
import onsite.incident.drill.ShopService;
import org.junit.jupiter.api.Test;

class CapacityAssessmentTest {

    /// @param missed checkouts in each run, of 380
    private static CapacityAssessment assess(
            CapacityExercise exercise, List<Integer> answer, boolean disturbed, int... missed) {
        List<CapacityExercise.Setup> setups = exercise.checks(answer);
        return CapacityAssessment.of(
                exercise,
                answer,
                IntStream.range(0, missed.length)
                        .mapToObj(i -> new LoadTestResult(
                                setups.get(i), 380, 0, missed[i], 210, 400, new LoadTestResult.Gauges(0, 0, 0), (int)
                                        (LoadTestResult.SECONDS
                                                * exercise.capacity(setups.get(i))
                                                * (disturbed ? 0.6 : 0.95))))
                        .toList());
    }

    @Test
    void theHighestLoadHasToHoldAndAQuarterMoreMustNot() {
        CapacityExercise exercise = CapacityExercise.HOW_MANY_CUSTOMERS;
        assertThat(assess(exercise, List.of(18, 13), false, 3, 200).level()).contains(Rating.GOOD);
        assertThat(assess(exercise, List.of(18, 30), false, 0, 200).level()).contains(Rating.HARD);
        assertThat(assess(exercise, List.of(10, 2), false, 0, 0).level()).contains(Rating.AGAIN);
        assertThat(assess(exercise, List.of(22, 15), false, 4, 200).level()).contains(Rating.AGAIN);
    }

    @Test
    void aBusyComputerOrAMissingRunDecidesNothing() {
        assertThat(assess(CapacityExercise.HOW_MANY_CUSTOMERS, List.of(10, 2), true, 0, 50)
                        .level())
                .isEmpty();
        assertThat(assess(CapacityExercise.SMALLEST_POOL, List.of(4), true, 285, 275)
                        .level())
                .isEmpty();
        assertThat(assess(CapacityExercise.THIRD_SERVER, List.of(15, 20, 20), true, 90, 90, 90)
                        .level())
                .isEmpty();
        assertThat(assess(CapacityExercise.SMALLEST_POOL, List.of(4), false, 0).level())
                .isEmpty();
    }

    @Test
    void aPoolIsOnlyTheSmallestIfOneConnectionLessFails() {
        assertThat(assess(CapacityExercise.SMALLEST_POOL, List.of(4), false, 0, 90)
                        .level())
                .contains(Rating.GOOD);
        assertThat(assess(CapacityExercise.SMALLEST_POOL, List.of(9), false, 0, 0)
                        .level())
                .contains(Rating.HARD);
        assertThat(assess(CapacityExercise.SMALLEST_POOL, List.of(2), false, 90, 300)
                        .level())
                .contains(Rating.AGAIN);
    }

    @Test
    void predictionsAreComparedWithWhatWasCompleted() {
        assertThat(assess(CapacityExercise.THIRD_SERVER, List.of(15, 20, 30), false, 0, 0, 0)
                        .headline())
                .isEqualTo("2 of your 3 predictions were close");
    }

    @Test
    void thePoolExercisesReleaseStillFitsTheShop() {
        assertThat(CapacityExercise.SMALLEST_POOL
                        .scenario()
                        .releases()
                        .source(ShopService.ORDERS, 42)
                        .toString())
                .contains("database.with(_ -> payments.post(");
    }
}
