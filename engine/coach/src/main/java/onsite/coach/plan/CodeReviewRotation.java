package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Schedules code review exercises: one a week, rotating through the kinds.
final class CodeReviewRotation {
    private static final int DAYS = 7;

    private final List<ExerciseInfo> rounds;
    private LocalDate last;

    CodeReviewRotation(List<ExerciseInfo> all, Map<ExerciseId, StudyHistory.Past> past) {
        rounds = new ArrayList<>(all);
        rounds.sort(Comparator.comparing(each -> doneOn(each, past)));
        last = rounds.isEmpty() ? LocalDate.MIN : doneOn(rounds.getLast(), past);
    }

    private static LocalDate doneOn(ExerciseInfo round, Map<ExerciseId, StudyHistory.Past> past) {
        return Optional.ofNullable(past.get(round.id()))
                .map(StudyHistory.Past::on)
                .orElse(LocalDate.MIN);
    }

    /// Returns the next exercise and marks it done, if it's due and fits into the minutes.
    Optional<ExerciseInfo> take(LocalDate date, int minutes) {
        if (rounds.isEmpty()
                || date.isBefore(last.plusDays(DAYS))
                || rounds.getFirst().minutes() > minutes) {
            return Optional.empty();
        }
        last = date;
        rounds.add(rounds.removeFirst());
        return Optional.of(rounds.getLast());
    }
}
