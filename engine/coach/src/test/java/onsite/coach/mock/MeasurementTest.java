package onsite.coach.mock;

import static onsite.coach.mock.Results.FAILED;
import static onsite.coach.mock.Results.LEFT_EARLY;
import static onsite.coach.mock.Results.SOLVED;
import static onsite.coach.mock.Results.read;
import static onsite.coach.mock.Results.unread;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.debrief.Measured;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MeasurementTest {
    private static Measurement both(Measurement first, Measurement second) {
        return Measurement.of(new TreeMap<>(Map.of(1, first, 2, second)), 2);
    }

    private static Measurement judged(Grade vote) {
        return Measurement.judged(List.of("You passed some."), List.of(), Optional.of(vote));
    }

    @Test
    void aRoundGetsTheLowestCeilingAndTheLowestResultOfItsExercises() {
        Measured measured = both(SOLVED.withHints(1), FAILED).measured();

        assertThat(measured.ceiling()).contains(new Ceiling(Grade.NO, "Question 2: No code."));
        assertThat(measured.alone()).contains(Grade.NO);
        assertThat(measured.headline()).containsExactly("Question 1: Accepted.", "Question 2: No code.");
        assertThat(measured.facts()).extracting(Fact::name).containsExactly("Question 1: Hints");
        assertThat(both(SOLVED, SOLVED).measured().alone()).contains(Grade.YES);
    }

    @Test
    void aRoundWithAQuestionHasNoGradeWithoutAReaderButKeepsItsCeiling() {
        for (Measurement round : List.of(Measurement.of(new TreeMap<>(Map.of(2, FAILED)), 2), FAILED.needingReader())) {
            assertThat(round.measured().alone()).isEmpty();
            assertThat(round.measured().rulesOutYes()).isTrue();
        }
    }

    @Test
    void aRoundCountsOnlyIfEachOfItsExercisesDoes() {
        assertThat(both(SOLVED, FAILED).counts()).isTrue();
        assertThat(both(SOLVED, LEFT_EARLY).counts()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aReaderCanLowerTheGradeOfRunningTheWorkButNotRaiseIt(Grade vote) {
        assertThat(unread(judged(vote)).vote()).contains(vote);
        assertThat(read(judged(vote), Grade.STRONG_YES).vote()).contains(vote);
        assertThat(read(judged(vote), Grade.STRONG_NO).vote()).contains(Grade.STRONG_NO);
    }

    @ParameterizedTest
    @CsvSource({
        "STRONG_YES, 0, STRONG_YES",
        "STRONG_YES, 1, YES",
        "STRONG_YES, 2, YES",
        "STRONG_YES, 3, NO",
        "STRONG_NO, 1, STRONG_NO"
    })
    void theInterviewersHintsCapAnExerciseOnItsOwnPage(Grade vote, int hints, Grade capped) {
        Measurement round = judged(vote).withHints(hints);

        assertThat(unread(round).vote()).contains(capped);
        assertThat(read(round, Grade.STRONG_YES).vote()).contains(capped);
    }
}
