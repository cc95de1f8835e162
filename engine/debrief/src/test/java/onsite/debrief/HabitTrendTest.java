package onsite.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HabitTrendTest {
    private final List<HabitTrend.Read> debriefs = new ArrayList<>();

    private void round(String area, Habit... habits) {
        debriefs.add(new HabitTrend.Read("r" + debriefs.size(), area, List.of(habits)));
    }

    @Test
    void aHabitTakesTwoRoundsToAppearAndTwoToFade() {
        round("coding", Habit.TESTING, Habit.PACE);
        assertThat(HabitTrend.of(debriefs)).isEmpty();

        round("coding", Habit.TESTING);
        round("coding");
        assertThat(HabitTrend.of(debriefs))
                .singleElement()
                .matches(trend -> trend.habit() == Habit.TESTING && !trend.isFading());

        round("coding");
        assertThat(HabitTrend.of(debriefs))
                .singleElement()
                .matches(HabitTrend::isFading)
                .returns("r1", HabitTrend::latest);
    }

    @Test
    void roundsThatCouldNotShowAHabitDoNotMakeItFade() {
        round("behavioral", Habit.FAIRNESS);
        round("behavioral", Habit.FAIRNESS);
        round("coding");
        round("coding");

        assertThat(HabitTrend.of(debriefs)).singleElement().returns(0L, HabitTrend::roundsWithout);
    }

    @Test
    void anOldHabitDropsOut() {
        round("coding", Habit.TESTING);
        round("coding", Habit.TESTING);
        IntStream.range(0, 5).forEach(_ -> round("coding"));

        assertThat(HabitTrend.of(debriefs)).isEmpty();
    }
}
