package onsite.app.platform.practice;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.coach.loop.InterviewSkillArea;
import onsite.exercise.ExerciseId;

/// Running totals of all exercises' histories. Updating a card costs the same however many cards there are.
final class PracticeTotals {
    private final Function<ExerciseId, InterviewSkillArea> disciplines;
    private final Map<ExerciseId, ExerciseHistory> cards = new HashMap<>();
    private final Map<ExerciseId, ExerciseHistory> others = new HashMap<>();
    private final SortedMap<LocalDate, DailyPracticeTotals> days = new TreeMap<>();
    private final Counts<LocalDate> exercisesByDay = new Counts<>();
    private final RecallCounter recall = new RecallCounter();
    private PatchedMap<ExerciseId, ExerciseReviewState> states = new PatchedMap<>();
    private PracticeSnapshot attempts = PracticeSnapshot.NOTHING;

    PracticeTotals(Function<ExerciseId, InterviewSkillArea> disciplines) {
        this.disciplines = disciplines;
    }

    /// Replaces the histories of some exercises.
    PracticeSnapshot update(List<ExerciseHistory> changed) {
        Map<ExerciseId, Optional<ExerciseReviewState>> changedStates = new HashMap<>();
        for (ExerciseHistory history : changed) {
            ExerciseHistory before = (isCard(history) ? cards : others).put(history.exercise(), history);
            if (before != null) {
                count(before, -1);
            }
            count(history, 1);
            changedStates.put(history.exercise(), history.known());
        }
        states = states.with(changedStates);
        if (!changed.stream().allMatch(PracticeTotals::isCard)) {
            attempts = PracticeSnapshot.ofAttempts(others.values(), disciplines);
        }
        return attempts.with(states, new TreeMap<>(days), recall.byInterval());
    }

    private static boolean isCard(ExerciseHistory history) {
        return history.exercise().is(ExerciseId.CARD);
    }

    /// @param sign 1 to add the history, -1 to subtract it
    private void count(ExerciseHistory history, int sign) {
        recall.add(history.recall(), sign);
        history.days().forEach((day, done) -> {
            days.merge(day, done.times(sign), DailyPracticeTotals::and);
            exercisesByDay.add(day, sign);
            if (exercisesByDay.of(day) == 0) {
                days.remove(day);
            }
        });
    }
}
