package onsite.app.platform.practice;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.app.platform.registry.PracticeEntry;
import onsite.coach.loop.InterviewSkillArea;
import onsite.exercise.ExerciseId;

/// A snapshot of the candidate's practice history and spaced-repetition state.
///
/// @param exercises that they finished
/// @param asked questions that came up in mock rounds that nobody graded
/// @param days on which they practiced
/// @param verdicts submission counts by verdict code and exercise
/// @param unsolved how often they tried each exercise since they last solved it
/// @param failed when they last tried each exercise that they haven't solved since
/// @param minutes spent on exercises of each discipline, without cards
/// @param recall of cards by the time since they were last seen, shortest first
/// @param imported the latest entry of each exercise that they last tried on another site
public record PracticeSnapshot(
        Map<ExerciseId, ExerciseReviewState> exercises,
        Set<ExerciseId> asked,
        SortedMap<LocalDate, DailyPracticeTotals> days,
        Map<String, Map<ExerciseId, Integer>> verdicts,
        Map<ExerciseId, Integer> unsolved,
        Map<ExerciseId, LocalDate> failed,
        Map<InterviewSkillArea, Integer> minutes,
        List<RecallByInterval> recall,
        Map<ExerciseId, PracticeEntry> imported) {
    static final PracticeSnapshot NOTHING = new PracticeSnapshot(
            Map.of(),
            Set.of(),
            Collections.emptySortedMap(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(),
            Map.of());

    /// Sums up the exercises other than cards. [#with] adds the rest.
    static PracticeSnapshot ofAttempts(
            Collection<ExerciseHistory> practiced, Function<ExerciseId, InterviewSkillArea> disciplines) {
        Set<ExerciseId> asked = new HashSet<>();
        Map<String, Map<ExerciseId, Integer>> verdicts = new HashMap<>();
        Map<ExerciseId, Integer> unsolved = new HashMap<>();
        Map<ExerciseId, LocalDate> failed = new HashMap<>();
        Map<InterviewSkillArea, Integer> minutes = new EnumMap<>(InterviewSkillArea.class);
        Map<ExerciseId, PracticeEntry> imported = new HashMap<>();
        for (ExerciseHistory each : practiced) {
            ExerciseId id = each.exercise();
            each.imported().ifPresent(entry -> imported.put(id, entry));
            int spent = each.days().values().stream()
                    .mapToInt(DailyPracticeTotals::minutes)
                    .sum();
            if (spent > 0) {
                minutes.merge(disciplines.apply(id), spent, Integer::sum);
            }
            each.verdicts()
                    .forEach((verdict, count) -> verdicts.computeIfAbsent(verdict, code -> new HashMap<>())
                            .put(id, count));
            if (each.tries() > 0) {
                unsolved.put(id, each.tries());
                failed.put(id, Collections.max(each.days().keySet()));
            }
            // Coming up in a mock round answers a question, but solves nothing else.
            if (each.asked() && id.is(ExerciseId.QUESTION)) {
                asked.add(id);
            }
        }
        return new PracticeSnapshot(
                Map.of(),
                Collections.unmodifiableSet(asked),
                Collections.emptySortedMap(),
                Collections.unmodifiableMap(verdicts),
                Collections.unmodifiableMap(unsolved),
                Collections.unmodifiableMap(failed),
                Collections.unmodifiableMap(minutes),
                List.of(),
                Collections.unmodifiableMap(imported));
    }

    /// Whether the candidate finished the exercise, or was asked it in a mock round.
    public boolean isDone(ExerciseId exercise) {
        return exercises.containsKey(exercise) || asked.contains(exercise);
    }

    public Optional<ExerciseReviewState> of(ExerciseId exercise) {
        return Optional.ofNullable(exercises.get(exercise));
    }

    /// The finished exercises of one type.
    public List<ExerciseReviewState> all(String kind) {
        return exercises.values().stream()
                .filter(known -> known.exercise().is(kind))
                .toList();
    }

    public DailyPracticeTotals on(LocalDate day) {
        return days.getOrDefault(day, DailyPracticeTotals.NOTHING);
    }

    /// A copy whose daily totals include lessons.
    ///
    /// @param lessonDays one element for each finished lesson
    PracticeSnapshot withLessons(List<LocalDate> lessonDays) {
        SortedMap<LocalDate, DailyPracticeTotals> totals = new TreeMap<>(days);
        lessonDays.forEach(day -> totals.merge(day, DailyPracticeTotals.LESSON, DailyPracticeTotals::and));
        return with(exercises, totals, recall);
    }

    PracticeSnapshot with(
            Map<ExerciseId, ExerciseReviewState> states,
            SortedMap<LocalDate, DailyPracticeTotals> totals,
            List<RecallByInterval> recalls) {
        return new PracticeSnapshot(
                states,
                asked,
                Collections.unmodifiableSortedMap(totals),
                verdicts,
                unsolved,
                failed,
                minutes,
                recalls,
                imported);
    }
}
