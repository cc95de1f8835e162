package onsite.app.study.plan;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;
import onsite.exercise.text.HumanFormat;

/// One day's steps with their lessons, as Today, Plan and the terminal show them.
///
/// @param minutesADay the plan's for this day; empty without one
public record Checklist(List<Line> lines, OptionalInt minutesADay) {

    /// @param done today
    public record Line(Step step, boolean done) {
        boolean isCards() {
            return step.kind().equals(PracticeSuggester.CARDS);
        }

        boolean isFollowUp() {
            return step.kind().equals(TodaysList.FOLLOW_UP);
        }

        boolean isLesson() {
            return step.kind().equals(StudySession.Kind.LESSON.id());
        }

        public boolean isOpenLesson() {
            return !done && isLesson();
        }

        /// Such as `25 min`; empty if there was nothing to do.
        public String time() {
            return step.minutes() == 0 ? "" : HumanFormat.minutes(step.minutes());
        }
    }

    public Checklist {
        lines = List.copyOf(lines);
    }

    static Checklist of(PlanDay day, int minutesADay) {
        return new Checklist(
                PlanSteps.steps(day).stream().map(step -> new Line(step, false)).toList(), OptionalInt.of(minutesADay));
    }

    /// Such as `2 of 4 done, 1 h 20 min left`, and the [#overrun].
    public String summary() {
        int left = minutesLeft(_ -> true);
        // Follow-ups aren't study time, so they're counted apart where they don't fit.
        int apart = left > minutesADay.orElse(left) ? minutesLeft(Line::isFollowUp) : 0;
        String time = HumanFormat.minutes(left - apart);
        long done = lines.stream().filter(Line::done).count();
        String progress = done + " of " + lines.size() + " done" + (left == apart ? "" : ", " + time + " left");
        return (done == 0 ? time : progress)
                + (apart == 0 ? "" : ", plus " + HumanFormat.minutes(apart) + " for follow-ups")
                + overrun().map(sentence -> ". " + sentence).orElse("");
    }

    private int minutesLeft(Predicate<Line> which) {
        return lines.stream()
                .filter(line -> !line.done())
                .filter(which)
                .mapToInt(line -> line.step().minutes())
                .sum();
    }

    /// A sentence for a day whose one exercise or round is longer than the candidate's time.
    Optional<String> overrun() {
        int limit = minutesADay.orElse(Integer.MAX_VALUE);
        return lines.stream()
                .filter(line ->
                        !line.done() && !line.isFollowUp() && line.step().minutes() > limit)
                .findFirst()
                .map(_ -> "That's over your " + HumanFormat.minutes(limit)
                        + " a day, but it's best done in one sitting.");
    }

    boolean has(ExerciseId id) {
        return lines.stream().anyMatch(line -> line.step().ids().contains(id));
    }

    /// The lesson to read before the next step.
    Optional<Step> lessonFirst() {
        return lines.stream()
                .filter(line -> !line.done())
                .findFirst()
                .filter(Line::isOpenLesson)
                .map(Line::step);
    }
}
