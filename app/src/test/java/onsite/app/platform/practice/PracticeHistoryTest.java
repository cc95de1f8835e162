package onsite.app.platform.practice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.export.ImportLog;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.ReviewState;
import onsite.coach.memory.SchedulerSettings;
import onsite.coach.plan.StudyHistory.Past;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PracticeHistoryTest {
    private static final LoadedContent ALL = TestContent.all();
    private static final ReviewScheduler SCHEDULER = new ReviewScheduler(SchedulerSettings.DEFAULT);
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final Slug CARD = ALL.decks().cards().getFirst().id();
    private static final Slug TWO_SUM = new Slug("two-sum");

    @TempDir
    private Path directory;

    private final Random random = new Random(7);
    private Store store;
    private PracticeHistory history;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
        history = fresh();
    }

    @AfterEach
    void close() {
        store.close();
    }

    private PracticeHistory fresh() {
        return new PracticeHistory(
                store.journal(),
                new MockRoundHistory(new MockEventLog(store.journal())),
                Feature.exercises(FeatureRegistry.ALL, ALL, store.journal()),
                ALL.interview(),
                SCHEDULER,
                ZoneOffset.UTC,
                () -> Instant.parse("2100-01-01T00:00:00Z"));
    }

    private void review(Rating rating, Instant at) {
        new PracticeEntryLog(store.journal())
                .add(PracticeEntry.rated(ExerciseId.card(CARD), rating, Duration.ofSeconds(9), at));
    }

    private SubmissionId submitted(Judgement judgement, Instant at) {
        SubmissionId id = SubmissionId.next(at, random);
        store.submissions()
                .accept(
                        PersonId.LOCAL,
                        id,
                        Submission.of(TWO_SUM, Language.JAVA, "class Solution {}"),
                        new TestScope.All(),
                        at);
        store.submissions().judged(id, judgement, at);
        return id;
    }

    private ExerciseReviewState solved() {
        return history.now().of(ExerciseId.problem(TWO_SUM)).orElseThrow();
    }

    private ReviewState expected(ReviewScheduler scheduler, List<Rating> ratings, List<Instant> times) {
        Optional<ReviewState> memory = Optional.empty();
        for (int i = 0; i < ratings.size(); i++) {
            memory = Optional.of(scheduler.review(memory, ratings.get(i), times.get(i)));
        }
        return memory.orElseThrow();
    }

    @Test
    void cardsFollowTheSchedule() {
        Instant later = NOON.plus(Duration.ofDays(3));
        review(Rating.GOOD, NOON);
        assertThat(history.now().all(ExerciseId.CARD)).hasSize(1);
        review(Rating.HARD, later);

        ExerciseReviewState card = history.now().of(ExerciseId.card(CARD)).orElseThrow();

        assertThat(card.memory())
                .isEqualTo(expected(SCHEDULER, List.of(Rating.GOOD, Rating.HARD), List.of(NOON, later)));
        assertThat(card.times()).isEqualTo(2);
        assertThat(history.now()).isEqualTo(fresh().now());
    }

    @Test
    void anImportThatWasUndoneAndErasedBetweenTwoReadsLeavesNoTrace() {
        review(Rating.GOOD, NOON);
        ImportLog imports = store.journal().imports();
        ImportReceipt begun = imports.begin("1 problem", NOON.plusSeconds(1));
        imports.addSolutions(begun, Map.of(Submission.of(TWO_SUM, Language.JAVA, "class Solution {}"), NOON));
        ImportReceipt receipt = imports.current().getFirst();
        store.submissions().judged(receipt.submissionIds().getFirst(), Judgements.accepted(), NOON);
        assertThat(solved().last().wasImported()).isTrue();

        var _ = imports.undo(receipt, NOON);
        assertThat(store.journal().erasures().erase(Erasable.Type.IMPORT, receipt.id(), NOON))
                .isTrue();
        submitted(Judgements.accepted(), NOON.plusSeconds(60)); // as many verdicts as before

        assertThat(solved().last().wasImported()).isFalse();
        assertThat(solved().times()).isEqualTo(1);
        assertThat(history.now()).isEqualTo(fresh().now());
    }

    @Test
    void aGradeThatWasTakenBackLeavesNoTrace() {
        review(Rating.GOOD, NOON);
        PracticeSnapshot before = history.now();
        review(Rating.AGAIN, NOON.plusSeconds(60));
        history.now();

        PracticeEntryLog done = new PracticeEntryLog(store.journal());
        done.takeBack(done.lastCard().orElseThrow(), NOON.plusSeconds(90));

        assertThat(history.now().exercises()).isEqualTo(before.exercises());
        assertThat(history.now().on(LocalDate.of(2026, 11, 24)).reviews()).isEqualTo(1);
        assertThat(fresh().now()).isEqualTo(history.now());
    }

    @Test
    void whatIsImportedFromBeforeTakesItsPlaceInTime() {
        Instant earlier = NOON.minus(Duration.ofDays(5));
        review(Rating.GOOD, NOON);
        history.now();
        review(Rating.EASY, earlier);

        assertThat(history.now().of(ExerciseId.card(CARD)))
                .map(ExerciseReviewState::memory)
                .contains(expected(SCHEDULER, List.of(Rating.EASY, Rating.GOOD), List.of(earlier, NOON)));
    }

    @Test
    void aSolvedProblemIsRatedByItsEvidence() {
        submitted(Judgements.wrong(), NOON);
        new HintLog(store.journal()).record(TWO_SUM, HintLog.Help.HINT, 0, NOON.plusSeconds(60));
        assertThat(history.now().unsolved()).isEqualTo(Map.of(ExerciseId.problem(TWO_SUM), 1));
        submitted(Judgements.accepted(), NOON.plusSeconds(600));

        ExerciseReviewState solved = solved();

        assertThat(solved.rating()).isEqualTo(Rating.HARD);
        assertThat(solved.last().reason()).contains("1 hint");
        assertThat(history.now().unsolved()).isEmpty();
    }

    @Test
    void aNightBetweenTwoSubmissionsIsNoSolvingTime() {
        submitted(Judgements.wrong(), NOON);
        submitted(Judgements.accepted(), NOON.plus(Duration.ofHours(20)));

        assertThat(solved().rating()).isEqualTo(Rating.GOOD);
    }

    @Test
    void acceptedAgainOnTheSameDayIsNoReview() {
        SubmissionId first = submitted(Judgements.accepted(), NOON);
        submitted(Judgements.accepted(), NOON.plusSeconds(60));
        assertThat(solved().last().cause()).isEqualTo(first.text());

        SubmissionId later = submitted(Judgements.accepted(), NOON.plus(Duration.ofDays(2)));
        assertThat(solved().last().cause()).isEqualTo(later.text());
    }

    @Test
    void solvedProblemReturnsAfterADayAtTheEarliest() {
        submitted(Judgements.accepted(), NOON);
        assertThat(solved().memory().interval()).isGreaterThanOrEqualTo(Duration.ofDays(1));

        review(Rating.GOOD, NOON);
        assertThat(history.now()
                        .of(ExerciseId.card(CARD))
                        .orElseThrow()
                        .memory()
                        .interval())
                .isEqualTo(Duration.ofMinutes(10));
    }

    @Test
    void theCandidateKnowsBetter() {
        SubmissionId id = submitted(Judgements.accepted(), NOON);
        assertThat(solved().rating()).isEqualTo(Rating.GOOD);
        String reason = solved().last().reason();

        new PracticeEntryLog(store.journal()).correct(id, Rating.EASY, NOON.plusSeconds(5));

        assertThat(solved().rating()).isEqualTo(Rating.EASY);
        assertThat(solved().last().reason()).isEqualTo(reason + " You changed this rating.");

        new PracticeEntryLog(store.journal()).correct(id, Rating.GOOD, NOON.plusSeconds(6));

        assertThat(solved().rating()).isEqualTo(Rating.GOOD);
        assertThat(solved().last().reason()).isEqualTo(reason);
    }

    @Test
    void aSubmissionThatIsJudgedLateTakesItsPlace() {
        SubmissionId waiting = SubmissionId.next(NOON, random);
        store.submissions()
                .accept(
                        PersonId.LOCAL,
                        waiting,
                        Submission.of(TWO_SUM, Language.JAVA, "class Solution {}"),
                        new TestScope.All(),
                        NOON);
        submitted(Judgements.wrong(), NOON.plusSeconds(5));
        assertThat(history.now().verdicts()).isEqualTo(Map.of("WA", Map.of(ExerciseId.problem(TWO_SUM), 1)));

        store.submissions().judged(waiting, Judgements.accepted(), NOON.plusSeconds(9));

        assertThat(history.now().verdicts())
                .isEqualTo(Map.of(
                        "AC", Map.of(ExerciseId.problem(TWO_SUM), 1), "WA", Map.of(ExerciseId.problem(TWO_SUM), 1)));
        assertThat(solved().at()).isEqualTo(NOON);
    }

    @Test
    void recallIsCountedByTheDaysSinceACardWasSeen() {
        review(Rating.GOOD, NOON);
        review(Rating.GOOD, NOON.plus(Duration.ofMinutes(10))); // still learning
        review(Rating.GOOD, NOON.plus(Duration.ofDays(3)));
        review(Rating.AGAIN, NOON.plus(Duration.ofDays(13)));
        review(Rating.GOOD, NOON.plus(Duration.ofDays(16)));

        List<RecallByInterval> recall = history.now().recall();

        assertThat(recall)
                .extracting(RecallByInterval::daysLeast, RecallByInterval::daysMost, RecallByInterval::reviews)
                .containsExactly(tuple(2, 3, 2), tuple(8, 14, 1));
        assertThat(recall).extracting(RecallByInterval::recalled).containsExactly(2, 0);
        assertThat(recall.getFirst().foreseen()).isBetween(1.0, 2.0);
        assertThat(fresh().now().recall()).isEqualTo(recall);
    }

    @Test
    void exercisesThatNothingJudgesAreRememberedAndCounted() {
        var question = ExerciseId.of("question:url-shortener");
        PracticeEntryLog done = new PracticeEntryLog(store.journal());
        var maze = new CustomExercise("maze", "Maze", "", "graphs", Difficulty.HARD, 30, NOON);
        Instant later = NOON.plus(Duration.ofDays(4));
        store.journal().entries(CustomExercise.KIND).put("maze", maze, NOON);
        done.add(PracticeEntry.rated(question, Rating.HARD, Duration.ofMinutes(40), NOON));
        done.add(PracticeEntry.rated(question, Rating.GOOD, Duration.ofMinutes(35), later));
        done.add(PracticeEntry.rated(ExerciseId.own("maze"), Rating.EASY, Duration.ofMinutes(25), NOON));

        PracticeSnapshot remembered = history.now();

        ExerciseReviewState known = remembered.of(question).orElseThrow();
        assertThat(known.memory())
                .isEqualTo(expected(SCHEDULER.withoutSteps(), List.of(Rating.HARD, Rating.GOOD), List.of(NOON, later)));
        assertThat(known.times()).isEqualTo(2);
        assertThat(remembered.on(LocalDate.of(2026, 11, 24)).minutesInAll()).isEqualTo(65);
        assertThat(remembered.minutes())
                .isEqualTo(Map.of(InterviewSkillArea.DESIGN, 75, InterviewSkillArea.CODING, 25));
        var ahead = history.history(history.now().exercises().keySet(), LocalDate.of(2026, 11, 24), later);
        assertThat(ahead.past()).containsKeys(question, ExerciseId.own("maze"));
        assertThat(ahead.mastery()).containsKeys("graphs", "infrastructure");

        done.takeBack(done.lastRated(question).orElseThrow(), later);
        assertThat(history.now().of(question).orElseThrow())
                .extracting(ExerciseReviewState::times, ExerciseReviewState::rating)
                .containsExactly(1, Rating.HARD);
    }

    @Test
    void timeOnCardsIsNoTimeOnCoding() {
        review(Rating.GOOD, NOON);
        submitted(Judgements.accepted(), NOON);

        var ahead = history.history(history.now().exercises().keySet(), LocalDate.of(2026, 11, 24), NOON);

        assertThat(history.now().minutes()).isEqualTo(Map.of(InterviewSkillArea.CODING, 10));
        assertThat(ahead.minutesDone()).isEqualTo(Map.of(LocalDate.of(2026, 11, 24), 11));
    }

    @Test
    void aPlanKnowsWhichProblemsFailed() {
        submitted(Judgements.accepted(), NOON);
        submitted(Judgements.wrong(), NOON.plus(Duration.ofDays(3)));

        assertThat(history.history(history.now().exercises().keySet(), LocalDate.of(2026, 11, 24), NOON)
                        .past())
                .containsEntry(ExerciseId.problem(TWO_SUM), new Past(LocalDate.of(2026, 11, 27), 1, true));
    }

    @Test
    void theQueueHasWhatIsDueAndAFewNewOnes() {
        DueCardQueue first = DueCardQueue.of(history.now(), ALL.decks(), history, NOON);
        assertThat(first.due()).isEmpty();
        assertThat(first.fresh()).hasSize(DueCardQueue.NEW_A_DAY);

        review(Rating.AGAIN, NOON);
        DueCardQueue soon = DueCardQueue.of(history.now(), ALL.decks(), history, NOON.plusSeconds(90));

        assertThat(soon.next()).map(card -> card.id()).contains(CARD);
        assertThat(soon.fresh()).hasSize(DueCardQueue.NEW_A_DAY - 1);
        assertThat(soon.done()).isEqualTo(1);
    }

    @Test
    void aCardThatIsGoneKeepsItsReviews() {
        Slug gone = new Slug("a-card-that-was-taken-out");
        new PracticeEntryLog(store.journal())
                .add(PracticeEntry.rated(ExerciseId.card(gone), Rating.GOOD, Duration.ofMillis(0), NOON));

        assertThat(history.now().isDone(ExerciseId.card(gone))).isTrue();
        assertThat(DueCardQueue.of(history.now(), ALL.decks(), history, NOON.plus(Duration.ofDays(60)))
                        .due())
                .isEmpty();
        assertThat(history.history(history.now().exercises().keySet(), LocalDate.of(2026, 11, 1), NOON)
                        .past())
                .containsKey(ExerciseId.card(gone));
    }

    @Test
    void anImportedSolutionThatDoesNotCompileCountsAsSolvedButNotAsJudged() {
        var code = Submission.of(TWO_SUM, Language.JAVA, "class Solution { MyList list; }");
        var errors = List.of(CompilerMessage.general("cannot find symbol"));
        var id = store.submissions().acceptImported(PersonId.LOCAL, code, NOON);
        store.submissions().judged(id, Judgement.compileError(code, errors, 1, Judgement.Timings.NONE, "none"), NOON);

        assertThat(history.now().failed()).isEmpty();
        assertThat(solved().rating()).isEqualTo(Rating.HARD);
        assertThat(solved().last().reason()).contains("hasn't judged it");
    }

    @Test
    void acceptedBruteForceIsNotRatedGood() {
        var followUp = new Judgement.FollowUp("Can you do it in O(n)?", true, Optional.empty(), true);
        submitted(
                new Judgement(
                        Verdict.ACCEPTED,
                        ExerciseId.problem(TWO_SUM),
                        Language.JAVA,
                        1,
                        1,
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Judgement.Timings.NONE,
                        0,
                        "none",
                        Optional.of(followUp),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                NOON);

        assertThat(solved().rating()).isEqualTo(Rating.HARD);
    }
}
