package onsite.coach.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.RoundType;

/// Decides whether a day has room for another new problem, and schedules it.
final class NewProblemScheduler {
    /// The maximum backlog of first reviews, in days. With more, some would miss their six-day window.
    private static final int BACKLOG_DAYS = 4;

    /// The number of medium problems that a plan always gets, one per core topic, even if there is no time to
    /// review them.
    private static final int CORE_PROBLEMS = 5;

    /// The first day gets one easy problem before its medium one, or two if it has more than this many minutes.
    private static final int OPENING_MINUTES = 120;

    /// How far down the queue a day looks for a problem that fits.
    private static final int LOOKAHEAD = 6;

    private final DayAgenda agenda;
    private final StudyCalendar timeline;
    private final MockSchedule mocks;
    private final ReviewQueue reviews;
    private final NewProblemQueue problems;
    private final CardScheduler cards;

    /// The difficulties of the day's new problems.
    private final List<Difficulty> solved = new ArrayList<>();

    /// The number of medium problems scheduled on all days so far.
    private int mediums;

    /// The reason for scheduling a new problem.
    enum Reason {
        OPENING,
        OWED,
        SPARE_TIME
    }

    NewProblemScheduler(
            DayAgenda agenda,
            StudyCalendar timeline,
            MockSchedule mocks,
            ReviewQueue reviews,
            NewProblemQueue problems,
            CardScheduler cards) {
        this.agenda = agenda;
        this.timeline = timeline;
        this.mocks = mocks;
        this.reviews = reviews;
        this.problems = problems;
        this.cards = cards;
    }

    void beginDay() {
        solved.clear();
    }

    boolean hasMediumToday() {
        return solved.stream().anyMatch(each -> each != Difficulty.EASY);
    }

    /// Schedules the next easy or medium problem, or the next one of the candidate's own list.
    ///
    /// @return whether it fit
    boolean next(Reason reason) {
        // The first day should have a medium problem, even if the plan begins with many easy ones.
        boolean needsMedium = reason == Reason.OPENING
                && !problems.keepsOrder()
                && solved.size() >= (agenda.whole() > OPENING_MINUTES ? 2 : 1);
        List<ExerciseInfo> next = problems.others(agenda.number())
                .filter(each -> !needsMedium || !TimeEstimates.isEasy(each))
                .limit(LOOKAHEAD)
                .toList();
        if (next.isEmpty()) {
            return false;
        }
        if (solve(next.getFirst(), reason)) {
            return true;
        }
        // On a learning path, a problem that has to wait for a longer day doesn't hold up the easy ones.
        if (problems.followsPaths() && next.getFirst().minutes() > agenda.whole()) {
            return problems.others(agenda.number())
                    .filter(TimeEstimates::isEasy)
                    .findFirst()
                    .filter(each -> solve(each, reason))
                    .isPresent();
        }
        // Only time that nothing else wants goes to a problem that isn't next. It mustn't open a topic out of turn.
        return reason == Reason.SPARE_TIME
                && !problems.keepsOrder()
                && next.stream()
                        .skip(1)
                        .filter(each -> timeline.isShort() || agenda.minutes(each) == each.minutes())
                        .filter(each -> !each.topics().contains(ShortPlanProblemSelector.SHORTEST_PATH))
                        .filter(each -> agenda.minutes(each) <= agenda.rest())
                        .anyMatch(each -> solve(each, reason));
    }

    /// Spends spare minutes on the lesson for the next problem.
    void teachAhead() {
        problems.others(agenda.number())
                .findFirst()
                .filter(next -> agenda.fillsTheDay(next)
                        || agenda.rest() - cards.kept() >= agenda.minutes(next) - next.minutes())
                .ifPresent(agenda::teach);
    }

    /// Schedules the next hard problem, if it fits.
    boolean nextHard() {
        return problems.hard(agenda.number())
                .findFirst()
                .filter(each -> solve(each, Reason.OWED))
                .isPresent();
    }

    private boolean solve(ExerciseInfo next, Reason reason) {
        if (!agenda.fits(next) || !hasRoomFor(next)) {
            return false;
        }
        // Hard problems have only a few days, so they don't wait for a coding deficit.
        boolean insists = reason != Reason.OWED || next.difficulty() == Difficulty.HARD;
        boolean isAhead = !timeline.isShort() && agenda.owed(RoundType.CODING) < 0;
        boolean crowdsOutCards = agenda.minutes(next) > agenda.rest() - cards.kept() && !agenda.fillsTheDay(next);
        if (!insists && (crowdsOutCards || isAhead)) {
            return false;
        }
        problems.remove(next);
        solved.add(next.difficulty());
        mediums += next.difficulty() == Difficulty.MEDIUM ? 1 : 0;
        agenda.place(Kind.NEW, next);
        return true;
    }

    /// Whether the day can hold another such problem, and the next days its review.
    private boolean hasRoomFor(ExerciseInfo problem) {
        int heavy = solved.size() - Collections.frequency(solved, Difficulty.EASY);
        int until =
                timeline.isShort() ? timeline.size() : Math.min(agenda.number() + 1 + BACKLOG_DAYS, timeline.size());
        int reviewMinutes = IntStream.range(agenda.number() + 1, until)
                .map(this::reviewMinutes)
                .sum();
        return solved.size() < agenda.limits().problems(problems.followsPaths())
                && (TimeEstimates.isEasy(problem) || heavy < agenda.limits().heavy())
                && (problem.difficulty() != Difficulty.HARD
                        || Collections.frequency(solved, Difficulty.HARD)
                                < agenda.limits().hard())
                && (mediums < CORE_PROBLEMS || reviews.backlog(agenda.date()) + agenda.again(problem) <= reviewMinutes);
    }

    /// The time that a later day has for reviews.
    private int reviewMinutes(int day) {
        int minutes = new DailyLimits(timeline.minutes(day)).reviewMinutes();
        return mocks.minutes(day) + minutes <= timeline.minutes(day) ? minutes : 0;
    }
}
