package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.RoundType;

/// The day being planned: its sessions so far, and its remaining minutes. Also carries each round type's time deficit,
/// and what has been taught and practiced, from day to day.
///
/// Nothing exceeds the day, except for one exercise or round that is longer than any day. That gets one of
/// the longest days to itself.
final class DayAgenda {
    /// The minimum length of a long session, in minutes.
    static final int LONG = 45;

    /// A loop's rounds keep their order.
    private static final Comparator<StudySession> ORDER = Comparator.comparing(StudySession::kind)
            .thenComparing(each -> each.loop().isEmpty())
            .thenComparing(each -> each.loop().isPresent() ? RoundType.CODING : each.round());

    private final StudyCalendar timeline;
    private final TimeAllocation shares;
    private final ReviewQueue reviews;
    private final Lessons lessons;
    private final NextInterviewNeeds needs;
    private final Map<RoundType, Double> owed;
    private final Set<RoundType> practiced;
    private final Set<ExerciseId> taught = new HashSet<>();
    private final List<StudySession> sessions = new ArrayList<>();

    /// The lessons that each of the day's sessions builds on.
    private final Map<StudySession, List<ExerciseId>> prerequisites = new HashMap<>();

    private LocalDate date = LocalDate.EPOCH;
    private int number;
    private int rest;
    private int reviewed;
    private DailyLimits limits = new DailyLimits(0);

    /// @param owed each round type's deficit from earlier days, in minutes
    /// @param practiced the round types that the candidate has practiced for
    DayAgenda(
            StudyCalendar timeline,
            TimeAllocation shares,
            ReviewQueue reviews,
            Lessons lessons,
            Map<RoundType, Double> owed,
            Set<RoundType> practiced,
            NextInterviewNeeds needs) {
        this.needs = needs;
        this.timeline = timeline;
        this.shares = shares;
        this.reviews = reviews;
        this.lessons = lessons;
        this.owed = new EnumMap<>(owed);
        this.practiced = new HashSet<>(practiced);
    }

    /// Starts an empty day.
    void begin(int day, int minutes) {
        number = day;
        date = timeline.day(day);
        rest = minutes;
        reviewed = 0;
        limits = new DailyLimits(minutes);
        sessions.clear();
        prerequisites.clear();
        shares.parts().forEach((type, part) -> owed.merge(type, part * minutes, Double::sum));
    }

    StudyCalendar timeline() {
        return timeline;
    }

    TimeAllocation shares() {
        return shares;
    }

    NextInterviewNeeds needs() {
        return needs;
    }

    ReviewQueue reviews() {
        return reviews;
    }

    /// The index of the study day, from 0.
    int number() {
        return number;
    }

    LocalDate date() {
        return date;
    }

    /// The day's total minutes.
    int whole() {
        return limits.minutes();
    }

    /// The minutes that are still free.
    int rest() {
        return rest;
    }

    DailyLimits limits() {
        return limits;
    }

    /// The sessions in insertion order.
    Stream<StudySession> sessions() {
        return sessions.stream();
    }

    /// The sessions in the order of the day, with each lesson before the first one that builds on it. A lesson for
    /// a later day comes before the cards.
    List<StudySession> inOrder() {
        List<StudySession> reading =
                sessions().filter(each -> each.kind() == Kind.LESSON).collect(Collectors.toCollection(ArrayList::new));
        List<StudySession> ordered = new ArrayList<>();
        for (StudySession session : sessions()
                .filter(each -> each.kind() != Kind.LESSON)
                .sorted(ORDER)
                .toList()) {
            List<ExerciseId> needed = prerequisites.getOrDefault(session, List.of());
            List<StudySession> first = reading.stream()
                    .filter(lesson -> session.kind() == Kind.CARDS || needed.containsAll(lesson.items()))
                    .toList();
            reading.removeAll(first);
            ordered.addAll(first);
            ordered.add(session);
        }
        ordered.addAll(reading);
        return ordered;
    }

    /// Keeps minutes from other sessions; a negative number gives them back.
    void hold(int minutes) {
        rest -= minutes;
    }

    /// Adds a session without charging its time to any round type.
    void add(StudySession session) {
        sessions.add(session);
        rest = Math.max(0, rest - session.minutes());
    }

    private void place(StudySession session) {
        add(session);
        owed.merge(session.round(), (double) -session.minutes(), Double::sum);
    }

    /// Places a first attempt or a retry, after its lessons.
    void place(Kind kind, ExerciseInfo exercise) {
        StudySession session = StudySession.of(kind, exercise, exercise.minutes());
        prerequisites.put(
                session, lessons.before(exercise).map(ExerciseInfo::id).toList());
        unread(lessons.before(exercise)).forEach(lesson -> read(lesson, session.round()));
        place(session);
        practiced.add(session.round());
        reviews.practiced(exercise, date);
    }

    void review(ExerciseInfo exercise) {
        int minutes = again(exercise);
        place(StudySession.of(Kind.REVIEW, exercise, minutes));
        reviewed += minutes;
        reviews.practiced(exercise, date);
    }

    void rehearse(ExerciseInfo exercise, int minutes) {
        place(StudySession.of(Kind.REHEARSAL, exercise, minutes));
        reviews.practiced(exercise, date);
    }

    /// Places mock rounds, and then keeps time free to go over each, as far as the day has any.
    void mock(List<StudySession> rounds) {
        for (StudySession round : rounds) {
            prerequisites.put(
                    round, lessons.before(round.round()).map(ExerciseInfo::id).toList());
            place(round);
        }
        rounds.forEach(round -> teach(round.round()));
        for (StudySession round : rounds) {
            int debrief = Math.min(rest, TimeEstimates.AGAIN);
            rest -= debrief;
            owed.merge(round.round(), (double) -debrief, Double::sum);
        }
    }

    /// Places the lesson on a type of round, if it's unread and fits.
    void teach(RoundType type) {
        teach(lessons.before(type), type);
    }

    /// Places the unread lessons that fit, so that the exercise needs less of a later day.
    void teach(ExerciseInfo exercise) {
        if (allows(exercise)) {
            teach(lessons.before(exercise), exercise.rounds().getFirst());
        }
    }

    private void teach(Stream<ExerciseInfo> wanted, RoundType type) {
        for (ExerciseInfo lesson : unread(wanted)) {
            if (lesson.minutes() <= rest) {
                read(lesson, type);
            }
        }
    }

    private void read(ExerciseInfo lesson, RoundType type) {
        taught.add(lesson.id());
        place(StudySession.lesson(lesson, type));
    }

    private List<ExerciseInfo> unread(Stream<ExerciseInfo> wanted) {
        return wanted.filter(lesson -> !taught.contains(lesson.id())).toList();
    }

    boolean hasTaught(RoundType type) {
        return unread(lessons.before(type)).isEmpty();
    }

    boolean hasPracticed(RoundType type) {
        return practiced.contains(type);
    }

    double owed(RoundType type) {
        return owed.getOrDefault(type, 0.0);
    }

    /// The time for an exercise and its unread lessons.
    int minutes(ExerciseInfo exercise) {
        return exercise.minutes()
                + unread(lessons.before(exercise)).stream()
                        .mapToInt(ExerciseInfo::minutes)
                        .sum();
    }

    /// The last two days belong to the next interview alone.
    boolean allows(ExerciseInfo exercise) {
        return number < timeline.size() - 2 || needs.has(exercise);
    }

    boolean allows(RoundType type) {
        return number < timeline.size() - 2 || needs.has(type);
    }

    /// The time for the unread lessons on a type of round.
    int lessonMinutes(RoundType type) {
        return unread(lessons.before(type)).stream()
                .mapToInt(ExerciseInfo::minutes)
                .sum();
    }

    boolean fits(ExerciseInfo exercise) {
        int minutes = minutes(exercise);
        return allows(exercise) && (minutes == exercise.minutes() ? fits(minutes) : minutes <= rest);
    }

    /// Whether there's room for a single session.
    boolean fits(int minutes) {
        return minutes <= rest || (rest == whole() && rest == timeline.longestDay());
    }

    /// Whether an exercise and its lessons leave no room for the day's reviews.
    boolean fillsTheDay(ExerciseInfo exercise) {
        int longest = Math.max(whole(), timeline.longestDay());
        return minutes(exercise) > longest - new DailyLimits(longest).reviewMinutes();
    }

    boolean hasLong() {
        return sessions.stream().anyMatch(session -> session.minutes() >= LONG);
    }

    boolean fitsReview(int minutes) {
        return minutes <= rest && reviewed + minutes <= limits.reviewMinutes();
    }

    /// Short plans and the last tenth of others have little else for the rest of a day.
    int cardMinutesMax() {
        boolean isNearTheEnd = number >= timeline.size() - timeline.size() / 10;
        return timeline.isShort() || isNearTheEnd ? DailyLimits.CARD_MINUTES_MAX : limits.cardMinutes(reviewed);
    }

    boolean fitsAnyReview() {
        return fitsReview(TimeEstimates.AGAIN_MIN);
    }

    /// What took hints takes twice as long to repeat.
    int again(ExerciseInfo exercise) {
        int minutes =
                Math.min(TimeEstimates.again(exercise), Math.max(TimeEstimates.AGAIN_MIN, limits.reviewMinutes()));
        return reviews.wasHelped(exercise) ? 2 * minutes : minutes;
    }

    /// Whether this is the last study day, which gets no new material.
    boolean isLast() {
        return number == timeline.size() - 1 && number > 0;
    }
}
