package onsite.coach.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.RoundType;

/// Schedules each day's flashcard time, and the code review exercises that share it.
final class CardScheduler {
    private static final int CARD_MINUTES = 2;
    private static final int FIRST_READING = 4;

    /// Enough for the first ten cards.
    private static final int FIRST_DAY_MINUTES = 10;

    private final DayAgenda agenda;
    private final StudyCalendar timeline;
    private final CodeReviewSchedule reading;
    private final Deque<ExerciseInfo> cards;

    /// The flashcard time deficit, in minutes.
    private double owed;

    /// The minutes that today keeps for cards, whatever else wants them.
    private int held;

    CardScheduler(DayAgenda agenda, StudyCalendar timeline, CodeReviewSchedule reading, List<ExerciseInfo> cards) {
        this.agenda = agenda;
        this.timeline = timeline;
        this.reading = reading;
        this.cards = new ArrayDeque<>(cards);
    }

    void beginDay() {
        owed += TimeAllocation.CARDS * agenda.whole();
        held = agenda.number() == 0 && agenda.whole() > 60 && !cards.isEmpty() ? FIRST_DAY_MINUTES : 0;
        agenda.hold(held);
    }

    /// The minutes that other sessions should leave free.
    int kept() {
        return cards.isEmpty() || timeline.isShort()
                ? 0
                : Math.clamp((int) owed / 5 * 5L, 0, Math.min(15, agenda.cardMinutesMax()));
    }

    /// Code reviews take their time from the cards, once the candidate has solved a few problems.
    void read() {
        if (mayRead()) {
            reading.take(agenda.date(), agenda.rest()).ifPresent(round -> {
                agenda.add(StudySession.of(Kind.READ, round, round.minutes()));
                owed -= round.minutes();
            });
        }
    }

    /// Fills a gap that's left after the cards with a code review.
    void readInSpareTime() {
        if (mayRead()) {
            reading.takeEarly(agenda.date(), agenda.rest())
                    .ifPresent(round -> agenda.add(StudySession.of(Kind.READ, round, round.minutes())));
        }
    }

    private boolean mayRead() {
        return agenda.number() >= FIRST_READING && !timeline.isShort() && !agenda.isLast();
    }

    /// Reserves time for cards. The title has no count, because only that day's review queue knows it.
    void draw() {
        agenda.hold(-held);
        if (agenda.rest() == 0 || cards.isEmpty()) {
            return;
        }
        int minutes = Math.min(agenda.rest(), agenda.cardMinutesMax());
        List<ExerciseId> drawn = new ArrayList<>();
        for (int i = Math.clamp(minutes / CARD_MINUTES, 1, cards.size()); i > 0; i--) {
            ExerciseInfo card = cards.remove();
            drawn.add(card.id());
            cards.add(card);
        }

        owed -= minutes;
        agenda.add(new StudySession(
                Kind.CARDS, RoundType.DOMAIN, "Cards", drawn, minutes, Optional.empty(), Optional.empty(), false));
    }
}
