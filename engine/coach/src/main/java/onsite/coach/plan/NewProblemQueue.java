package onsite.coach.plan;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseInfo;

/// The chosen problems that aren't scheduled yet, and their pacing.
final class NewProblemQueue {
    private final Deque<ExerciseInfo> others = new ArrayDeque<>();
    private final Deque<ExerciseInfo> hard = new ArrayDeque<>();
    private final ReportedRanks reported;
    private final int allOthers;
    private final int allHard;
    private final int begin;
    private final int hardFrom;
    private final int end;

    private final boolean hasPlenty;
    private final boolean followsPaths;

    /// @param problems in order
    /// @param begin the index of the first day to fill
    /// @param beginsHalfway whether hard ones begin halfway, not after 65% of the days
    /// @param hasPlenty whether there is more time than problems; then they are spread evenly
    NewProblemQueue(
            List<ExerciseInfo> problems,
            boolean followsPaths,
            ReportedRanks reported,
            StudyCalendar timeline,
            int begin,
            boolean beginsHalfway,
            boolean hasPlenty) {
        // The candidate's own list and the learning paths keep their order, whatever the difficulty.
        Predicate<ExerciseInfo> comesLate =
                each -> !followsPaths && each.difficulty() == Difficulty.HARD && !reported.comesFirst(each);
        problems.stream().filter(comesLate.negate()).forEach(others::add);
        problems.stream()
                .filter(comesLate)
                .sorted(Comparator.comparingInt(each -> reported.isTop(each) ? reported.of(each) : Integer.MAX_VALUE))
                .forEach(hard::add);

        this.reported = reported;
        this.allOthers = others.size();
        this.allHard = hard.size();
        this.begin = begin;
        int percent = beginsHalfway ? 50 : 65;
        if (timeline.isAMonthAtMost()
                && timeline.minutesADay() >= 120
                && hard.stream().anyMatch(reported::isTop)) {
            percent = 33; // mock rounds leave the second half of a month too few days for them
        }
        this.hardFrom = Math.max(begin, Math.ceilDiv(timeline.size() * percent, 100));
        this.end = timeline.newProblemDays();

        this.hasPlenty = hasPlenty;
        this.followsPaths = followsPaths;
    }

    /// Whether no problem may overtake the next one, because that's from a learning path or the candidate's own list.
    boolean keepsOrder() {
        return followsPaths || (!others.isEmpty() && reported.comesFirst(others.getFirst()));
    }

    boolean followsPaths() {
        return followsPaths;
    }

    boolean hasPlenty() {
        return hasPlenty;
    }

    /// The number of unscheduled problems. Hard ones don't count, because they're optional.
    int left() {
        return others.size();
    }

    /// The easy and medium problems available on a day, in order. Empty if taking one would use them up too early.
    Stream<ExerciseInfo> others(int day) {
        int later = allOthers * (end - 1 - day) / Math.max(1, end - begin);
        return !hasPlenty || others.size() + 6 > later ? others.stream() : Stream.empty();
    }

    /// The hard problems available on a day. They are spread evenly, with a few days to spare.
    Stream<ExerciseInfo> hard(int day) {
        int until = end - (end - hardFrom) / 4;
        int later = allHard * (until - 1 - day) / Math.max(1, until - hardFrom);
        return day >= hardFrom && hard.size() > later ? hard.stream() : Stream.empty();
    }

    void remove(ExerciseInfo problem) {
        if (!others.remove(problem)) {
            hard.remove(problem);
        }
    }
}
