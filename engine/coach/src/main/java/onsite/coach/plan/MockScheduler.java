package onsite.coach.plan;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import onsite.coach.plan.StudySession.Kind;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.interview.RoundType;

/// Puts mock rounds on the [DayAgenda]'s current day: those of the [MockSchedule], and more if there's time.
final class MockScheduler {
    private static final int DAYS_BETWEEN_ASSESSMENTS = 3;

    private final DayAgenda agenda;
    private final StudyCalendar timeline;
    private final TimeAllocation shares;
    private final MockSchedule mocks;
    private final Predicate<RoundType> hasPracticed;
    private final Predicate<RoundType> isPreparedFor;
    private final Map<RoundType, Integer> rehearsed = new EnumMap<>(RoundType.class);
    private int lastMock;

    /// @param hasPracticed whether a type of round has had an exercise, if there is any
    /// @param isPreparedFor whether it has also had its lesson and its core stories, as an extra round requires
    MockScheduler(
            DayAgenda agenda,
            MockSchedule mocks,
            Predicate<RoundType> hasPracticed,
            Predicate<RoundType> isPreparedFor) {
        this.agenda = agenda;
        this.timeline = agenda.timeline();
        this.shares = agenda.shares();
        this.mocks = mocks;
        this.hasPracticed = hasPracticed;
        this.isPreparedFor = isPreparedFor;
    }

    /// Places the day's part of a mock loop.
    void placeLoop() {
        placeWhatFits(mocks.loop(agenda.number()));
    }

    /// Places the day's scheduled rounds that belong to no loop.
    void placeSingles() {
        mocks.single(agenda.number()).forEach(this::place);
    }

    /// Adds a round that the [MockSchedule] doesn't have, if the day has time for it and its debrief.
    void add(RoundType type) {
        boolean fits = Math.min(shares.minutes(type) + TimeEstimates.AGAIN, agenda.whole()) <= agenda.rest()
                && shares.minutes(type) <= agenda.rest();
        // Only coding has enough exercises for any number of rounds.
        boolean hasEnough = type != RoundType.CODING
                && mocks.done(type) + rehearsed.getOrDefault(type, 0) >= RoundReadiness.RESULTS_MAX;
        if (fits && !hasEnough && mocks.allowsMore() && !shares.kind(type).isAssessment() && isPreparedFor.test(type)) {
            place(shares.mock(type));
        }
    }

    private void place(StudySession round) {
        long earlier = agenda.sessions()
                .filter(each -> each.kind() == Kind.MOCK && each.round() == round.round())
                .count();
        // An assessment has no interviewer to get used to, so the days between two are better spent on problems.
        boolean isTooSoon = round.isAssessment()
                && !timeline.isShort()
                && lastMock > 0
                && agenda.number() - lastMock < DAYS_BETWEEN_ASSESSMENTS;
        if (earlier < 2 && !isTooSoon && hasPracticed.test(round.round()) && agenda.allows(round.round())) {
            placeWhatFits(List.of(earlier == 0 ? round : round.another()));
        }
    }

    /// Adds a mock round for a type that has no new exercises left.
    void addInPlaceOfExercises(RoundType type) {
        boolean isFarBehind = timeline.isLong() && agenda.owed(type) > 0.75 * agenda.whole();
        boolean isTooEarly = 6 * agenda.number() < timeline.size()
                || agenda.number() - lastMock < (isFarBehind ? 1 : 2)
                || timeline.isShort();
        boolean isAheadOfCoding = type != RoundType.CODING
                && shares.rounds().containsKey(RoundType.CODING)
                && !mocks.began(agenda.number());
        if (shares.rounds().containsKey(type)
                && (isFarBehind || !agenda.hasLong())
                && !isTooEarly
                && !isAheadOfCoding
                && !agenda.isLast()) {
            add(type);
        }
    }

    private void placeWhatFits(List<StudySession> rounds) {
        List<StudySession> fitting = new ArrayList<>();
        int minutes = 0;
        for (StudySession round : rounds) {
            minutes += round.minutes();
            if (fitting.isEmpty() ? !agenda.fits(minutes) : minutes > agenda.rest()) {
                break;
            }
            fitting.add(round);
            rehearsed.merge(round.round(), 1, Integer::sum);
            lastMock = agenda.number();
        }
        agenda.mock(fitting);
    }
}
