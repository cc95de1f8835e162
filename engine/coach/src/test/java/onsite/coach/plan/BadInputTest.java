package onsite.coach.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;

/// What no plan can be made of.
class BadInputTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 3, 2);

    private static String refusal(InterviewTarget target) {
        PlanOutcome outcome = Planner.plan(target, Catalogs.usual(), Catalogs.nothingDone(TODAY), TODAY);
        assertThat(outcome).isInstanceOf(PlanOutcome.Refused.class);
        return ((PlanOutcome.Refused) outcome).sentence();
    }

    private InterviewTarget with(LocalDate date, int minutes, Set<DayOfWeek> daysOff) {
        return new InterviewTarget(
                Optional.empty(), Level.SENIOR, date, StudyTime.of(minutes), daysOff, Set.of(), Set.of(), List.of());
    }

    @Test
    void isRefusedInOneSentence() {
        assertThat(refusal(with(TODAY.minusDays(1), 60, Set.of())))
                .isEqualTo("Your interview was on 2026-03-01, and today is 2026-03-02. Enter the date of"
                        + " your next one.");
        assertThat(refusal(with(TODAY, 60, Set.of()))).startsWith("Your interview is today");
        assertThat(refusal(with(TODAY.plusDays(9), 0, Set.of()))).startsWith("0 hours a day isn't enough");
        assertThat(refusal(with(TODAY.plusDays(9), -90, Set.of()))).contains("-1.5 hours");
        assertThat(refusal(with(TODAY.plusDays(9), 24 * 60 + 1, Set.of()))).startsWith("A day has 24 hours");
        assertThat(refusal(with(TODAY.plusDays(9), 15, Set.of()))).contains("isn't enough for a problem");
        assertThat(refusal(with(TODAY.plusDays(9), 60, EnumSet.allOf(DayOfWeek.class))))
                .startsWith("Every day until 2026-03-11 is a day off");
        assertThat(refusal(with(TODAY.plusYears(3), 60, Set.of()))).contains("more than two years away");
    }
}
