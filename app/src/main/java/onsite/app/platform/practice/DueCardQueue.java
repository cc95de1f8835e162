package onsite.app.platform.practice;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.catalog.Decks;
import onsite.coach.memory.StudyDay;
import onsite.coach.plan.Planner;
import onsite.exercise.Card;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;

/// An immutable snapshot of the review queue: due cards, most overdue first, then a daily quota of new cards in deck
/// order.
///
/// @param due cards that were seen before
/// @param fresh new cards, up to today's remaining quota
/// @param later when the next card is due, if none is now
/// @param exercises due exercises of other types: problems first, then the most overdue
/// @param done the number of different cards answered today
/// @param repeats how many of those are due again
public record DueCardQueue(
        List<Card> due,
        List<Card> fresh,
        Optional<Instant> later,
        List<ExerciseReviewState> exercises,
        int done,
        int repeats) {
    /// This many new cards a day eventually cause about a hundred reviews a day, which take about 15 minutes.
    public static final int NEW_A_DAY = 10;

    public static final int SECONDS_PER_CARD = 40;

    /// A problem also lists the topics of its other solutions, so one doesn't show that a learner has met a topic.
    private static final int SOLVED_BY_LEARNERS = 3;

    public DueCardQueue {
        due = List.copyOf(due);
        fresh = List.copyOf(fresh);
        exercises = List.copyOf(exercises);
    }

    /// Returns the same instance while nothing changes.
    public static DueCardQueue of(PracticeSnapshot remembered, Decks decks, PracticeHistory practice, Instant now) {
        return practice.reviewQueues().queue(remembered, decks, practice, now);
    }

    static DueCardQueue read(ReviewIndex index, PracticeHistory practice, Instant now) {
        LocalDate today = StudyDay.of(now, practice.zone());
        List<ReviewIndex.Review> due = index.dueCards(now);
        int answered = index.lastAnsweredOn(today);
        long repeats = due.stream()
                .filter(review -> review.state().day().equals(today))
                .count();
        int room = Math.max(0, NEW_A_DAY - index.firstAnsweredOn(today));
        long plannedRoom = plannedCards(practice, today) - (answered + due.size() - repeats);
        Function<ExerciseId, Optional<ExerciseInfo>> finder =
                practice.exercises().finder();
        List<ExerciseReviewState> exercises = index.dueExercises(now)
                .filter(known -> finder.apply(known.exercise()).isPresent())
                .sorted(Comparator.comparing(
                                (ExerciseReviewState known) -> !known.exercise().is(ExerciseId.PROBLEM))
                        .thenComparing(known -> known.memory().due()))
                .toList();
        return new DueCardQueue(
                due.stream().map(index::card).toList(),
                within(plannedRoom, index.unseen(room, isReady(practice, today))),
                index.nextCardAfter(now),
                exercises,
                answered,
                (int) repeats);
    }

    /// During a plan, a built-in card about a coding pattern waits until a problem about that pattern is solved.
    /// One about a language is only for those who interview in it. The others wait while only coding rounds are
    /// ahead, and a junior's technical ones until they've done an exercise for that round.
    private static Predicate<Card> isReady(PracticeHistory practice, LocalDate today) {
        Optional<StoredInterviewTarget> planned =
                practice.target().filter(target -> target.date().isAfter(today));
        if (planned.isEmpty()) {
            return _ -> true;
        }
        Set<String> ahead = new HashSet<>();
        List<ExerciseInfo> problems =
                practice.exercises().all(ExerciseId.PROBLEM).toList();
        problems.forEach(problem -> ahead.addAll(problem.topics()));
        PracticeSnapshot remembered = practice.now();
        int enough = planned.get().followsPaths() ? SOLVED_BY_LEARNERS : 1;
        Map<String, Long> solved = problems.stream()
                .filter(problem -> remembered.isDone(problem.id()))
                .flatMap(problem -> problem.topics().stream())
                .collect(Collectors.groupingBy(topic -> topic, Collectors.counting()));
        ahead.removeIf(topic -> solved.getOrDefault(topic, 0L) >= enough);
        Function<ExerciseId, Optional<ExerciseInfo>> finder =
                practice.exercises().finder();
        boolean isOnlyCoding =
                practice.schedule().rounds().stream().allMatch(round -> round.type() == RoundType.CODING);
        Set<Language> chosen = planned.get().languages();
        Language.PROGRAMMING.stream()
                .filter(language -> !chosen.isEmpty() && !chosen.contains(language))
                .forEach(language -> ahead.add(language.id()));
        boolean isJunior = planned.get().level() == Level.JUNIOR;
        Set<RoundType> familiar = isJunior ? practicedRounds(remembered, finder) : Set.of();
        return card -> {
            if (CustomCardDeck.isOwn(card)) {
                return true;
            }
            List<RoundType> rounds = finder.apply(ExerciseId.card(card.id()))
                    .map(ExerciseInfo::rounds)
                    .orElse(List.of());
            return rounds.contains(RoundType.CODING)
                    ? card.topics().stream().noneMatch(ahead::contains)
                    : !isOnlyCoding && (!isJunior || rounds.stream().anyMatch(familiar::contains));
        };
    }

    /// Behavioral cards need no background, so that round is always among them.
    private static Set<RoundType> practicedRounds(
            PracticeSnapshot remembered, Function<ExerciseId, Optional<ExerciseInfo>> finder) {
        Set<RoundType> rounds = EnumSet.of(RoundType.BEHAVIORAL);
        remembered.exercises().keySet().stream()
                .filter(id -> !id.is(ExerciseId.CARD) && !id.is(ExerciseId.PROBLEM))
                .flatMap(id -> finder.apply(id).stream())
                .forEach(exercise -> rounds.addAll(exercise.rounds()));
        return rounds;
    }

    /// How many cards a day of the study plan has time for.
    private static int plannedCards(PracticeHistory practice, LocalDate today) {
        return practice.target()
                .filter(target -> target.date().isAfter(today))
                .map(target ->
                        Math.max(NEW_A_DAY, Planner.cardMinutes(target.time().on(today)) * 60 / SECONDS_PER_CARD))
                .orElse(Integer.MAX_VALUE);
    }

    /// Built-in cards wait while reviews fill the plan's time. The candidate's own, which come first, never do.
    private static List<Card> within(long room, List<Card> fresh) {
        long own = fresh.stream().filter(CustomCardDeck::isOwn).count();
        return fresh.stream().limit(Math.max(own, room)).toList();
    }

    /// The next card; empty when nothing is left for now.
    public Optional<Card> next() {
        return due.stream().findFirst().or(() -> fresh.stream().findFirst());
    }

    /// Whether today's cards are all still unseen.
    public boolean isAllNew() {
        return done == 0 && due.isEmpty();
    }

    /// Such as `5 due, 10 new`, or the [#tally] once the candidate has started.
    public String words() {
        if (done > 0) {
            return tally();
        }
        return due.size() + " due" + (fresh.isEmpty() ? "" : ", " + fresh.size() + " new");
    }

    /// Today's cards that haven't been answered yet.
    public int left() {
        return due.size() - repeats + fresh.size();
    }

    /// All of today's cards. One that comes back on the same day counts once.
    public int total() {
        return done + left();
    }

    /// Such as `10 for today` or `5 of 10 done, 2 to repeat`.
    public String tally() {
        if (done == 0) {
            return total() == 0 ? "None due" : total() + " for today";
        }
        return done + " of " + total() + " done" + (repeats == 0 ? "" : ", " + repeats + " to repeat");
    }
}
