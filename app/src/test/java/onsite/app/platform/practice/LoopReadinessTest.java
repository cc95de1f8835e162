package onsite.app.platform.practice;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Random;
import onsite.app.Debriefs;
import onsite.app.FeatureRegistry;
import onsite.app.OldRows;
import onsite.app.TestContent;
import onsite.app.interview.mock.MockSessionService;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.rounds.MedianStageDurations;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundResults;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.study.progress.InterviewLoopReadiness;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.loop.InterviewSkillArea;
import onsite.coach.loop.RoundKind;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LoopReadinessTest {
    private static final LoadedContent ALL = TestContent.all();
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOON, ZoneOffset.UTC);

    @TempDir
    private Path directory;

    private Store store;
    private PracticeHistory history;
    private InterviewLoopReadiness readiness;
    private MockSessionService sessions;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
        var rounds = new MockRoundHistory(new MockEventLog(store.journal()));
        history = new PracticeHistory(
                store.journal(),
                rounds,
                Feature.exercises(FeatureRegistry.ALL, ALL, store.journal()),
                ALL.interview(),
                new ReviewScheduler(SchedulerSettings.DEFAULT),
                ZoneOffset.UTC,
                () -> Instant.parse("2100-01-01T00:00:00Z"));
        var scores = new RoundResults(
                store.journal(),
                new RoundScorer(
                        store.journal(),
                        ALL.catalog(),
                        ExerciseStage::ids,
                        _ -> Optional.empty(),
                        Feature.roundKinds(FeatureRegistry.ALL)::measure),
                CLOCK);
        var firstSight = new FirstSight(store.journal(), rounds, scores);
        readiness = new InterviewLoopReadiness(
                store.journal().entries(StoredInterviewTarget.KIND), history, firstSight, ALL, CLOCK);
        sessions = new MockSessionService(store.journal(), firstSight, CLOCK, new Random(5), readiness::foreseen);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private RoundReadiness of(RoundType type) {
        return readiness.rounds(history.now()).stream()
                .filter(round -> round.kind().equals(RoundKind.of(type)))
                .findFirst()
                .orElseThrow();
    }

    private void happened(SessionId id, MockEvent event, Duration after) {
        new MockEventLog(store.journal()).append(id, event, NOON.plus(after));
    }

    /// A round with one question, which a friend graded.
    private void mock(RoundType type, String question, Grade grade) {
        var plan = new RoundPlan(
                Optional.empty(),
                1,
                type,
                type.label(),
                45,
                List.of(new RoundPlan.Item(type, ExerciseId.question(new Slug(question)), 45)),
                OptionalDouble.empty());
        SessionId id = sessions.begin(plan);
        happened(id, new MockEvent.Stage(0, 1), Duration.ofMinutes(6));
        happened(id, new MockEvent.Ended(OptionalInt.empty()), Duration.ofMinutes(40));
        Debriefs.byFriend(store.journal(), id, grade, "", NOON.plus(Duration.ofMinutes(41)));
        new PracticeEntryLog(store.journal())
                .add(sessions.round(id).orElseThrow().done(Optional.of(grade)));
    }

    @Test
    void everyKindOfRoundOfTheLoopHasItsFigure() {
        assertThat(readiness.loop()).isEqualTo(Round.typical(LoopPhase.ONSITE));
        assertThat(readiness.rounds(history.now()))
                .extracting(RoundReadiness::name)
                .containsExactlyInAnyOrder("Coding", "System design", "Behavioral");
        assertThat(of(RoundType.DESIGN).missing()).contains("Do 3 mock rounds on designs you haven't seen.");
    }

    @Test
    void aQuestionThatWentWellRaisesItsKindOfRoundOnly() {
        double design = readiness.foreseen(RoundType.DESIGN).orElseThrow();
        double behavioral = readiness.foreseen(RoundType.BEHAVIORAL).orElseThrow();

        var question = ExerciseId.of("question:url-shortener");
        new PracticeEntryLog(store.journal())
                .add(PracticeEntry.rated(question, Rating.EASY, Duration.ofMinutes(40), NOON));

        assertThat(readiness.foreseen(RoundType.DESIGN).orElseThrow()).isGreaterThan(design);
        assertThat(readiness.foreseen(RoundType.BEHAVIORAL).orElseThrow()).isEqualTo(behavioral);
    }

    @Test
    void aMockRoundCountsForItsOwnKind() {
        mock(RoundType.DESIGN, "url-shortener", Grade.STRONG_YES);

        assertThat(of(RoundType.DESIGN).tally()).isEqualTo("Passed 1 of 1");
        assertThat(of(RoundType.CODING).results()).isEmpty();
    }

    @Test
    void aPassInARelatedKindOfRoundDoesNotCount() {
        mock(RoundType.PROJECT, "led-a-project", Grade.STRONG_YES);

        assertThat(of(RoundType.BEHAVIORAL).results()).isEmpty();
        assertThat(readiness.forecast(
                        List.of(Round.plain(LoopPhase.ONSITE, RoundType.PROJECT, 45, 1)), history.dayOf(NOON)))
                .containsExactly("Past project: too early to tell, passed 1 of 1 mock round");
    }

    @Test
    void anAssessmentIsNoCodingRound() {
        var problem = new RoundPlan.Item(RoundType.CODING, ExerciseId.of("problem:3sum"), 45, false, true);
        var plan = new RoundPlan(
                Optional.empty(), 1, RoundType.CODING, "Assessment", 45, List.of(problem), OptionalDouble.empty());
        happened(sessions.begin(plan), new MockEvent.Ended(OptionalInt.empty()), Duration.ofMinutes(40));

        assertThat(readiness.forecast(Round.typical(LoopPhase.ASSESSMENT), history.dayOf(NOON)))
                .containsExactly("Online assessment: too early to tell, passed 0 of 1 mock round");
        assertThat(of(RoundType.CODING).tally()).isEqualTo("Not tried yet");
    }

    @Test
    void aForecastKnowsOnlyTheRoundsUpToItsDay() {
        mock(RoundType.DESIGN, "url-shortener", Grade.STRONG_YES);
        List<Round> onsite = Round.typical(LoopPhase.ONSITE);
        LocalDate day = history.dayOf(NOON);
        var later = new InterviewLoopReadiness(
                readiness.targets(), history, readiness.firstSight(), ALL, Clock.offset(CLOCK, Duration.ofDays(100)));

        assertThat(later.forecast(onsite, day))
                .isEqualTo(readiness.forecast(onsite, day))
                .containsExactly(
                        "Coding: no mock rounds",
                        "System design: too early to tell, passed 1 of 1 mock round",
                        "Behavioral: no mock rounds");
        assertThat(later.forecast(onsite, day.minusDays(1))).contains("System design: no mock rounds");
        assertThat(later.forecast(onsite, day.plusDays(61))).contains("System design: no mock rounds that count");
    }

    @Test
    void anOlderRoundWithoutAVoteIsNoEvidence() {
        SessionId id = SessionId.next(new Random(9));
        new OldRows(store.journal())
                .addEvent(
                        id.text(),
                        "round",
                        "{'number':1,'type':'design','name':'Design','minutes':45,'items':[]}",
                        NOON)
                .addEvent(id.text(), "ended", "{}", NOON.plusSeconds(60))
                .addEvent(id.text(), "graded", "{'by':'interviewer','grades':{'a':'no'}}", NOON.plusSeconds(120))
                .convert();

        assertThat(new MockEventLog(store.journal()).of(id)).hasSize(3);
        assertThat(of(RoundType.DESIGN).results()).isEmpty();
    }

    /// A round of format 232 with one question. Only the candidate graded it, with a strong yes.
    private void selfRated(int seed, String notes, Duration end) {
        String id = SessionId.next(new Random(seed)).text();
        String plan = "{'number':1,'type':'design','name':'Design','minutes':45,'items':"
                + "[{'type':'design','exercise':'question:url-shortener','minutes':45}]}";
        new OldRows(store.journal())
                .addEvent(id, "round", plan, NOON)
                .addEvent(id, "notes", "{'item':0,'text':'" + notes + "'}", NOON.plusSeconds(1))
                .addEvent(id, "ended", "{}", NOON.plus(end))
                .addEvent(
                        id,
                        "graded",
                        "{'by':'self','grades':{'a':'strong-yes'}}",
                        NOON.plus(end).plusSeconds(1));
    }

    @Test
    void ownGradesAreNoPass() {
        selfRated(1, "Everything I said.", Duration.ofSeconds(4));
        selfRated(2, "", Duration.ofMinutes(45));
        selfRated(3, "Everything I said.", Duration.ofMinutes(45));
        new OldRows(store.journal()).convert();

        assertThat(history.rounds().all()).hasSize(3);
        assertThat(of(RoundType.DESIGN).passed()).isZero();
    }

    @Test
    void aDesignInterviewCountsOnceItsWordsAreRead() {
        MockRoundLinker rooms = sessions.ownRooms();
        var design = new RoundPlan.Item(RoundType.DESIGN, ExerciseId.of("design:news-feed"), 45);
        String round = rooms.enter("", design, "/design/news-feed/1").text();
        assertThat(of(RoundType.DESIGN).passed()).isZero();

        var result = new RoundExerciseState.Result(16, Optional.of(Grade.YES), "It held.");
        happened(new SessionId(round), new MockEvent.Stage(0, 1), Duration.ofMinutes(30));
        rooms.leave(round, "/design/news-feed/1", result);

        assertThat(of(RoundType.DESIGN).passed()).isZero();

        Debriefs.byFriend(store.journal(), new SessionId(round), Grade.YES, "", NOON);

        assertThat(of(RoundType.DESIGN).passed()).isOne();
    }

    @Test
    void aDesignInterviewKeepsThePredictionFromBeforeItBegan() {
        var design = new RoundPlan.Item(RoundType.DESIGN, ExerciseId.of("design:news-feed"), 45);
        double before = readiness.foreseen(RoundType.DESIGN).orElseThrow();

        SessionId round = sessions.ownRooms().enter("", design, "/design/news-feed/1");

        assertThat(sessions.round(round).orElseThrow().plan().foreseen()).hasValue(before);
    }

    @Test
    void ownGradesInAMockRoundNeitherAddToPracticeNorHideIt() {
        ExerciseId question = ExerciseId.question(new Slug("url-shortener"));
        Instant yesterday = NOON.minus(Duration.ofDays(1));
        new PracticeEntryLog(store.journal())
                .add(PracticeEntry.rated(question, Rating.HARD, Duration.ofMinutes(40), yesterday));
        double before = readiness.foreseen(RoundType.DESIGN).orElseThrow();

        selfRated(1, "Everything I said.", Duration.ofMinutes(45));
        new OldRows(store.journal()).convert();

        assertThat(history.now().of(question)).map(ExerciseReviewState::rating).contains(Rating.EASY);
        assertThat(readiness.foreseen(RoundType.DESIGN).orElseThrow()).isEqualTo(before);
    }

    @Test
    void theQuestionOfAMockRoundWasPracticed() {
        mock(RoundType.DESIGN, "url-shortener", Grade.YES);

        assertThat(history.now().of(ExerciseId.question(new Slug("url-shortener"))))
                .map(ExerciseReviewState::rating)
                .contains(Rating.GOOD);
        assertThat(history.now().minutes()).containsEntry(InterviewSkillArea.DESIGN, 40);
    }

    @Test
    void timeIsShownByStage() {
        mock(RoundType.DESIGN, "url-shortener", Grade.YES);

        List<MedianStageDurations.OfRound> times = MedianStageDurations.of(
                new MockRoundHistory(new MockEventLog(store.journal())).all(),
                ALL.interview().frames());

        assertThat(times).hasSize(1);
        assertThat(times.getFirst().stages())
                .extracting(MedianStageDurations.OfStage::median)
                .startsWith(Duration.ofMinutes(6), Duration.ofMinutes(34), Duration.ZERO);
    }
}
