package onsite.app.study.plan;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.Journal;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.catalog.Decks;
import onsite.coach.plan.StudySession;
import onsite.exercise.Card;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;

/// Suggests practice when there's no plan, or beyond it.
record PracticeSuggester(Journal journal, Decks decks, StudyPlanService planning, ExerciseRanking ranking) {
    static final String CARDS = "cards";
    private static final int CARD_MINUTES_MAX = 30;

    /// Cards, one exercise to repeat, one to finish, and a new problem. Before an interview, also a
    /// behavioral question.
    List<Step> steps(PracticeSnapshot remembered) {
        DueCardQueue queue = queue(remembered);
        List<ExerciseInfo> untried = untried(remembered).toList();
        boolean interview = interviewDay().isPresent();
        return Stream.of(
                        cards(queue),
                        due(queue),
                        unfinished(remembered),
                        fresh(untried, each -> each.id().is(ExerciseId.PROBLEM)),
                        fresh(untried, each -> interview && each.rounds().contains(RoundType.BEHAVIORAL)))
                .flatMap(steps -> steps.limit(1))
                .toList();
    }

    private static Stream<Step> fresh(List<ExerciseInfo> untried, Predicate<ExerciseInfo> suits) {
        return untried.stream().filter(suits).map(each -> step(StudySession.Kind.NEW, each));
    }

    /// All possible steps, best first.
    Stream<Step> more(PracticeSnapshot remembered) {
        DueCardQueue queue = queue(remembered);
        return Stream.of(
                        unfinished(remembered),
                        untried(remembered).map(each -> step(StudySession.Kind.NEW, each)),
                        cards(queue),
                        due(queue))
                .flatMap(steps -> steps);
    }

    static Stream<Step> cards(DueCardQueue queue) {
        return queue.next().isEmpty() ? Stream.empty() : Stream.of(todaysCards(queue));
    }

    private Stream<Step> due(DueCardQueue queue) {
        Function<ExerciseId, Optional<ExerciseInfo>> finder =
                planning.exercises().finder();
        return queue.exercises().stream()
                .flatMap(known -> finder.apply(known.exercise()).stream())
                .map(exercise -> step(StudySession.Kind.REVIEW, exercise));
    }

    private Stream<Step> unfinished(PracticeSnapshot remembered) {
        return remembered.unsolved().keySet().stream()
                .sorted()
                .flatMap(id -> planning.exercises().find(id).stream())
                .map(exercise -> step(StudySession.Kind.NEW, exercise));
    }

    Stream<ExerciseInfo> untried(PracticeSnapshot remembered) {
        return ranking.open(remembered).stream()
                .filter(exercise -> !remembered.unsolved().containsKey(exercise.id()));
    }

    /// The start of the day of the next interview among the applications.
    Optional<Instant> interviewDay() {
        return ranking.unplanned()
                .map(interview -> interview.date().atStartOfDay(planning.zone()).toInstant());
    }

    Optional<Company> company() {
        return ranking.company();
    }

    DueCardQueue queue(PracticeSnapshot remembered) {
        return DueCardQueue.of(remembered, CustomCardDeck.with(decks, journal), ranking.practice(), planning.now());
    }

    static Step step(StudySession.Kind kind, ExerciseInfo exercise) {
        return new Step(
                kind.id(),
                exercise.name(),
                ExerciseRegistry.address(exercise.id()),
                List.of(exercise.id().text()),
                exercise.minutes(),
                false);
    }

    /// The title counts answered cards too, so it stays the same all day. It names only the next card.
    static Step todaysCards(DueCardQueue queue) {
        return todaysCards(queue, queue.next().stream());
    }

    private static Step todaysCards(DueCardQueue queue, Stream<Card> named) {
        List<String> waiting =
                named.map(card -> ExerciseId.card(card.id()).text()).toList();
        String title = queue.total() == 0 ? "Cards" : HumanFormat.count(queue.total(), "card");
        int minutes = Math.min(Math.ceilDiv(queue.total() * DueCardQueue.SECONDS_PER_CARD, 60), CARD_MINUTES_MAX);
        return new Step(CARDS, title, "/review", waiting, minutes, false);
    }

    /// Has a step for cards name all that are waiting, which can be thousands. Other steps stay as they are.
    Step withEveryCard(Step step, PracticeSnapshot remembered) {
        if (!step.kind().equals(CARDS)) {
            return step;
        }
        DueCardQueue queue = queue(remembered);
        List<String> waiting = todaysCards(queue, Stream.concat(queue.due().stream(), queue.fresh().stream()))
                .exercises();
        return new Step(CARDS, step.title(), step.address(), waiting, step.minutes(), false);
    }
}
