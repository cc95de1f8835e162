package onsite.coach.plan;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;

/// The study days of a plan, from its first day to the day before the interview.
final class StudyCalendar {
    private static final int SHORT = 18;

    private static final int MONTH = 31;
    private static final int SIX_WEEKS = 42;

    private final List<LocalDate> studyDays;
    private final boolean isLong;
    private final InterviewTarget target;
    private final int minutesADay;
    private final int longestDay;

    StudyCalendar(InterviewTarget target, LocalDate startedOn) {
        LocalDate start = startedOn.isAfter(target.date()) ? target.date() : startedOn;
        this.target = target;
        minutesADay = target.minutesADay();
        longestDay = target.longestDay();
        isLong = start.plusDays(SIX_WEEKS).isBefore(target.date());
        studyDays = start.datesUntil(target.date())
                .filter(day -> !target.isOff(day))
                .toList();
    }

    /// The mean over a week's study days.
    int minutesADay() {
        return minutesADay;
    }

    int longestDay() {
        return longestDay;
    }

    int minutes(LocalDate day) {
        return target.time().on(day);
    }

    /// @param number of the study day, from 0
    int minutes(int number) {
        return minutes(day(number));
    }

    /// The minutes of the study days from one on.
    int minutesFrom(int number) {
        return IntStream.range(number, size()).map(this::minutes).sum();
    }

    boolean hasRoom(int number, int minutes) {
        return target.hasRoom(day(number), minutes);
    }

    int size() {
        return studyDays.size();
    }

    /// Whether there are fewer than three weeks, with one day off in each.
    boolean isShort() {
        return size() < SHORT;
    }

    boolean isAMonthAtMost() {
        return size() <= MONTH;
    }

    /// Whether there are more than six weeks.
    boolean isLong() {
        return isLong;
    }

    List<LocalDate> before(LocalDate day) {
        return studyDays.stream().filter(studyDay -> studyDay.isBefore(day)).toList();
    }

    List<LocalDate> from(LocalDate day) {
        return studyDays.stream().filter(studyDay -> !studyDay.isBefore(day)).toList();
    }

    /// @param number from 0; negative for days before the plan
    LocalDate day(int number) {
        return number < 0 ? studyDays.getFirst().plusDays(number) : studyDays.get(Math.min(number, size() - 1));
    }

    /// How many days have new problems. The last days are for review.
    int newProblemDays() {
        return size() - (isShort() ? size() / 5 : 4);
    }

    StudyPhase phase(int number) {
        return StudyPhase.of(number, size());
    }
}
