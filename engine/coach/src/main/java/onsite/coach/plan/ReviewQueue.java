package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.coach.plan.StudyHistory.Past;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import org.jspecify.annotations.Nullable;

/// The planner's review queue. What the candidate has practiced comes back from its due date on, and keeps coming back
/// while it takes help. Planned problems are assumed to go well: they come back 2 to 6 days after the first attempt,
/// and all but the easy ones once more 10 to 28 days later.
///
/// Every day of every trial plan queries this, so the lists are kept sorted.
final class ReviewQueue {
    /// A problem that's due again sooner than this keeps coming back.
    private static final int SHAKY_DAYS = 7;

    private static final Comparator<Done> BY_PLACE = Comparator.comparingInt(Done::place);
    private static final Comparator<Done> BY_URGENCY = Comparator.comparing((Done each) -> !each.isFirst())
            .thenComparing(each -> !each.last().helped())
            .thenComparingLong(Done::latest)
            .thenComparing(BY_PLACE);
    private static final Comparator<Done> BY_TIMES = Comparator.comparingInt(Done::times)
            .thenComparing(each -> !each.exercise().id().is(ExerciseId.STORY))
            .thenComparingLong(Done::on)
            .thenComparing(BY_PLACE);

    /// The history before the plan, shared between copies.
    private final Map<ExerciseId, Done> past;

    /// Entries that the plan has changed or added.
    private final Map<ExerciseId, Done> planned = new HashMap<>();

    private int places;
    private final List<Done> failed = new ArrayList<>();
    private final List<Done> solved = new ArrayList<>();

    /// Those of [#solved] that still get a review.
    private final List<Done> waiting = new ArrayList<>();

    /// @param place the exercise's index, which breaks ties
    /// @param on the epoch day of the last attempt
    private record Done(ExerciseInfo exercise, int place, boolean coding, long on, Past last) {
        int times() {
            return last.times();
        }

        /// Whether they have yet to repeat it on their own.
        boolean isFirst() {
            return times() == 1 || last.helped();
        }

        boolean getsReview() {
            boolean isShaky =
                    last.due().filter(due -> due.toEpochDay() - on < SHAKY_DAYS).isPresent();
            return coding && (last.helped() || isShaky || times() < (TimeEstimates.isEasy(exercise) ? 2 : 3));
        }

        /// @param days the rest after anything but a first attempt, if it has no due date
        long due(int days) {
            return last.due().isPresent() ? last.due().get().toEpochDay() : on + (coding && isFirst() ? 2 : days);
        }

        /// The last day on which a problem should come back.
        long latest() {
            return due(10) + (isFirst() ? 4 : 18);
        }

        boolean isRested(long day, int days) {
            return due(days) <= day;
        }
    }

    /// @param exercises those eligible for review
    ReviewQueue(List<ExerciseInfo> exercises, Map<ExerciseId, Past> past) {
        this.past = new HashMap<>();
        for (ExerciseInfo exercise : exercises) {
            Past last = past.get(exercise.id());
            if (last != null) {
                this.past.put(exercise.id(), add(exercise, places++, last));
            }
        }
    }

    /// A copy for another trial plan.
    ReviewQueue(ReviewQueue other) {
        past = other.past;
        places = other.places;
        planned.putAll(other.planned);
        failed.addAll(other.failed);
        solved.addAll(other.solved);
        waiting.addAll(other.waiting);
    }

    private @Nullable Done done(ExerciseInfo exercise) {
        Done changed = planned.get(exercise.id());
        return changed != null ? changed : past.get(exercise.id());
    }

    void practiced(ExerciseInfo exercise, LocalDate day) {
        Done before = done(exercise);
        if (before == null) {
            planned.put(exercise.id(), add(exercise, places++, new Past(day, 1, false)));
        } else {
            remove(failed, before, BY_PLACE);
            remove(solved, before, BY_TIMES);
            remove(waiting, before, BY_URGENCY);
            planned.put(exercise.id(), add(exercise, before.place(), new Past(day, before.times() + 1, false)));
        }
    }

    private Done add(ExerciseInfo exercise, int place, Past last) {
        var each = new Done(
                exercise, place, TimeEstimates.isCoding(exercise), last.on().toEpochDay(), last);
        if (last.failed()) {
            insert(failed, each, BY_PLACE);
        } else {
            insert(solved, each, BY_TIMES);
            if (each.getsReview()) {
                insert(waiting, each, BY_URGENCY);
            }
        }
        return each;
    }

    private static void remove(List<Done> sorted, Done one, Comparator<Done> order) {
        int index = Collections.binarySearch(sorted, one, order);
        if (index >= 0) {
            sorted.remove(index);
        }
    }

    private static void insert(List<Done> sorted, Done one, Comparator<Done> order) {
        sorted.add(-Collections.binarySearch(sorted, one, order) - 1, one);
    }

    /// The problems that the candidate couldn't solve on their own, and should try again on a date. Has at most one
    /// from another site, because an import may bring dozens.
    ///
    /// @param triedBy those without a due date were last tried on this day or earlier
    List<ExerciseInfo> failed(LocalDate triedBy, LocalDate date) {
        List<Done> ready = failed.stream()
                .filter(each ->
                        each.last().due().map(due -> !due.isAfter(date)).orElse(each.on() <= triedBy.toEpochDay()))
                .toList();
        return Stream.concat(
                        ready.stream().filter(each -> !each.last().imported()),
                        ready.stream().filter(each -> each.last().imported()).limit(1))
                .map(Done::exercise)
                .toList();
    }

    /// The first reviews whose due date is after one day, up to another. Those that took help come first, however
    /// late they are.
    List<ExerciseInfo> fallingDue(LocalDate after, LocalDate until) {
        return waiting.stream()
                .takeWhile(Done::isFirst)
                .filter(each -> each.last()
                        .due()
                        .filter(due -> (due.isAfter(after) || each.last().helped()) && !due.isAfter(until))
                        .isPresent())
                .sorted(Comparator.comparing(each -> !each.last().helped()))
                .map(Done::exercise)
                .toList();
    }

    /// The exercises that went well before a day, the longest ago first.
    List<ExerciseInfo> solvedBefore(LocalDate date) {
        return solved.stream()
                .filter(each -> each.on() < date.toEpochDay())
                .sorted(Comparator.comparing((Done each) -> each.last().imported())
                        .thenComparingLong(Done::on))
                .map(Done::exercise)
                .toList();
    }

    boolean wasHelped(ExerciseInfo exercise) {
        Done done = done(exercise);
        return done != null && done.last().helped();
    }

    /// The problems due on a day, most urgent first, and those past their window last.
    List<ExerciseInfo> due(LocalDate date) {
        long day = date.toEpochDay();
        List<ExerciseInfo> due = new ArrayList<>();
        List<ExerciseInfo> late = new ArrayList<>();
        for (Done each : waiting) {
            if (each.isRested(day, 10) && !isMissedByPlan(each, day)) {
                (each.latest() < day ? late : due).add(each.exercise());
            }
        }
        due.addAll(late);
        return due;
    }

    /// Whether the plan itself let the second review's window pass. A candidate who is late still gets that review,
    /// but we never plan a late one.
    private boolean isMissedByPlan(Done each, long day) {
        return each.getsReview()
                && !each.isFirst()
                && each.latest() < day
                && planned.containsKey(each.exercise().id());
    }

    /// Exercises that are worth repeating, those done least often first. Among those, the candidate's own
    /// stories come first, because they'll certainly tell them.
    List<ExerciseInfo> again(LocalDate date) {
        long day = date.toEpochDay();
        return solved.stream()
                .filter(each -> each.isRested(day, 7) && !isMissedByPlan(each, day))
                .map(Done::exercise)
                .toList();
    }

    boolean isFirst(ExerciseInfo problem) {
        return Objects.requireNonNull(done(problem)).isFirst();
    }

    /// Whether second reviews keep up: at least as many problems have had theirs as have waited three weeks for it.
    boolean keepsUp(LocalDate date) {
        long day = date.toEpochDay();
        long missed = waiting.stream()
                .filter(each -> !each.isFirst() && !each.last().imported() && each.on() + 21 <= day)
                .count();
        return missed
                <= solved.stream()
                        .filter(each -> each.coding() && each.times() > 2)
                        .count();
    }

    /// The minutes of first reviews that can still be on time.
    int backlog(LocalDate date) {
        long day = date.toEpochDay();
        return waiting.stream()
                .filter(each -> each.isFirst() && each.latest() > day)
                .mapToInt(each -> TimeEstimates.again(each.exercise()))
                .sum();
    }
}
