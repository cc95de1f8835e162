package onsite.coach.plan;

import java.time.LocalDate;
import java.util.List;

/// A study plan from today to the day before the interview.
///
/// @param days the study days; days off are omitted
/// @param planned problem counts, including those already solved
/// @param gaveWay what didn't fit, in sentences
public record Plan(
        InterviewTarget target,
        LocalDate from,
        List<PlanDay> days,
        DifficultyCounts planned,
        PlanProgress standing,
        List<String> gaveWay)
        implements PlanOutcome {

    public Plan {
        days = List.copyOf(days);
        gaveWay = List.copyOf(gaveWay);
    }

    public int minutes() {
        return days.stream().mapToInt(PlanDay::minutes).sum();
    }
}
