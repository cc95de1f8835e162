package onsite.coach.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.coach.mock.TimedStagesScore.Stage;
import onsite.debrief.Measured;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;

class TimedStagesScoreTest {
    private static final Stage UNSEEN = new Stage(20, Optional.empty(), false, 0, List.of(), Optional.empty());

    private static List<Stage> passedAt(int... minutes) {
        var stages = new ArrayList<>(List.of(UNSEEN, UNSEEN, UNSEEN, UNSEEN));
        for (int i = 0; i < minutes.length; i++) {
            stages.set(
                    i,
                    new Stage(20, Optional.of(Duration.ofMinutes(minutes[i])), false, 1, List.of(), Optional.empty()));
        }
        return stages;
    }

    private static Measured score(List<Stage> stages, boolean early, int hints, boolean read) {
        return new TimedStagesScore("Level", stages, Duration.ofMinutes(90), early, hints, read)
                .measurement()
                .measured();
    }

    private static String words(List<Stage> stages, int hints) {
        Measured score = score(stages, false, hints, false);
        return score.facts().getFirst().value() + ": "
                + score.alone().orElseThrow().label();
    }

    @Test
    void threeLevelsWithoutHintsAreAYes() {
        assertThat(words(passedAt(10, 25, 60), 0)).isEqualTo("14 of 20: Yes");
        assertThat(words(passedAt(10, 25, 60), 1)).isEqualTo("13 of 20: No");
        assertThat(words(passedAt(10, 25, 60), 5)).isEqualTo("12 of 20: No");
        assertThat(words(passedAt(), 0)).isEqualTo("2 of 20: Strong no");
    }

    @Test
    void theClockDecidesTheLastPoints() {
        assertThat(words(passedAt(10, 25, 60, 80), 0)).isEqualTo("20 of 20: Strong yes");
        assertThat(words(passedAt(10, 25, 60, 81), 0)).isEqualTo("18 of 20: Strong yes");
        assertThat(words(passedAt(10, 25, 60, 90), 1)).isEqualTo("17 of 20: Yes");
        assertThat(words(passedAt(10, 25, 60, 91), 0)).isEqualTo("14 of 20: Yes");
    }

    @Test
    void aLevelThatNearlyPassesEarnsHalf() {
        List<Stage> stages = passedAt(10, 25);
        stages.set(2, new Stage(30, Optional.empty(), true, 3, List.of(1), Optional.empty()));

        Measured score = score(stages, false, 0, false);

        assertThat(words(stages, 0)).isEqualTo("12 of 20: No");
        assertThat(score.headline()).containsExactly("You passed 2 of 4 levels.");
        assertThat(score.facts().get(3).line()).contains("Level 3", "3 submissions", "90%", "broke level 1");
    }

    @Test
    void theLastLevelIsNoWeaknessInARoundThatIsTooShortForIt() {
        Measured hour = new TimedStagesScore("Level", passedAt(10, 25, 55), Duration.ofMinutes(60), false, 0, false)
                .measurement()
                .measured();

        assertThat(hour.headline())
                .containsExactly("You passed 3 of 4 levels.", "That's what we'd expect in 60 minutes.");

        assertThat(score(passedAt(10, 25, 55), false, 0, false).headline())
                .containsExactly("You passed 3 of 4 levels.");
    }

    @Test
    void aHintRulesOutAStrongYesAndMoreThanTwoForEachStageRuleOutAYes() {
        assertThat(words(passedAt(10, 25, 60, 80), 1)).isEqualTo("19 of 20: Yes");
        assertThat(words(passedAt(10, 25, 60, 80), 8)).isEqualTo("18 of 20: Yes");
        assertThat(words(passedAt(10, 25, 60, 80), 9)).isEqualTo("18 of 20: No");
    }

    @Test
    void readingTheSolutionRulesOutAYes() {
        assertThat(score(passedAt(1, 2, 3, 4), true, 0, true).alone()).contains(Grade.NO);
    }

    @Test
    void leavingEarlyOnlyCountsAfterAFailureOrWithEnoughPoints() {
        List<Stage> stuck = passedAt(5);
        stuck.set(1, new Stage(15, Optional.empty(), false, 1, List.of(), Optional.empty()));

        assertThat(score(passedAt(5), true, 0, false).alone()).isEmpty();
        assertThat(score(stuck, true, 0, false).alone()).contains(Grade.NO);
        assertThat(score(passedAt(5, 10, 20), true, 0, false).alone()).contains(Grade.YES);
    }
}
