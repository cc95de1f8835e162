package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WeeklyHoursParserTest {
    private static List<Integer> minutes(String hours, Map<DayOfWeek, String> byDay) {
        WeeklyHoursParser.Week week = WeeklyHoursParser.read(hours, byDay);
        return Stream.of(DayOfWeek.values())
                .map(day -> week.daysOff().contains(day) ? 0 : week.time().on(day))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2           | 120 | 120
            1,3         | 60  | 180
            1, 5        | 60  | 300
            1,5         | 90  | 90
            0,75        | 45  | 45
            0,3         | 0   | 180
            45 min; 2 h | 45  | 120
            1.5,0       | 90  | 0
            """)
    void oneValueIsForEveryDayAndTwoAreForWeekdaysAndWeekends(String hours, int weekday, int weekend) {
        assertThat(minutes(hours, Map.of()))
                .containsExactly(weekday, weekday, weekday, weekday, weekday, weekend, weekend);
    }

    @Test
    void anySevenValuesComeBackAsTheyWereTyped() {
        var random = new SplittableRandom(3);
        for (int i = 0; i < 500; i++) {
            List<Integer> hours = random.ints(7, 0, 9).boxed().collect(Collectors.toCollection(ArrayList::new));
            hours.set(random.nextInt(7), 1);
            String typed = hours.stream().map(String::valueOf).collect(Collectors.joining(i % 2 == 0 ? "," : ", "));

            assertThat(minutes(typed, Map.of()))
                    .as(typed)
                    .isEqualTo(hours.stream().map(each -> 60 * each).toList());
        }
    }

    @Test
    void theFieldOfADayWins() {
        assertThat(minutes("1", Map.of(DayOfWeek.FRIDAY, "0", DayOfWeek.SUNDAY, "2,5", DayOfWeek.MONDAY, " ")))
                .containsExactly(60, 60, 60, 60, 0, 60, 150);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1,2,3   | That's 3 values
            1, 30   | A day has 24 hours
            1, lots | isn't a length of time
            0, 0    | isn't enough for a plan
            """)
    void aMistakeGetsOneSentence(String hours, String sentence) {
        assertThatThrownBy(() -> minutes(hours, Map.of())).hasMessageContaining(sentence);
    }
}
