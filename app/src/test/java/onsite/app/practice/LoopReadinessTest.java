package onsite.app.practice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import onsite.app.Features;
import onsite.app.TestContent;
import onsite.app.context.Feature;
import onsite.app.mock.MockSessionService;
import onsite.app.mock.StageTimes;
import onsite.app.progress.LoopReadiness;
import onsite.app.rounds.MockRoundLinker;
import onsite.app.rounds.PastRounds;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundPlan;
import onsite.app.rounds.RoundScorer;
import onsite.app.store.EntryKind;
import onsite.app.store.PracticeEntry;
import onsite.app.store.SessionId;
import onsite.app.store.SessionLog;
import onsite.app.store.Store;
import onsite.catalog.snapshot.Content;
import onsite.coach.loop.Discipline;
import onsite.coach.loop.InterviewLoop;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopReadinessTest {
    private static final Content ALL = TestContent.all();
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOON, ZoneOffset.UTC);

    @TempDir
    private Path directory;

    private Store store;
    private PracticeHistory history;
    private LoopReadiness readiness;
    private MockSessionService sessions;
    private final List<SessionId> changedLoops = new ArrayList<>();

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
        var rounds = new PastRounds(store.journal().sessions());
        history = new PracticeHistory(
                store.journal(),
                rounds,
                Feature.exercises(Features.ALL, ALL, store.journal()),
                new ReviewScheduler(SchedulerSettings.DEFAULT),
                ZoneOffset.UTC,
                () -> Instant.parse("2100-01-01T00:00:00Z"));
        var scores = new RoundScorer(store.journal(), ALL.catalog(), ExerciseStage::ids, CLOCK);
        readiness = new LoopReadiness(
                store.journal().entries(EntryKind.TARGET), history, rounds, scores::vote, ALL.interview(), CLOCK);
        sessions = new MockSessionService(
                store.journal(), scores, CLOCK, new Random(5), readiness::foreseen, changedLoops::add);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private RoundReadiness of(Discipline discipline) {
        return readiness.rounds(history.now()).stream()
                .filter(round -> round.discipline() == discipline)
                .findFirst()
                .orElseThrow();
    }

    private void happened(SessionId id, SessionLog.Kind kind, String body, Duration after) throws Exception {
        JsonNode json = new ObjectMapper().readTree(body.replace('\'', '"'));
        store.journal().sessions().append(id, kind, json, NOON.plus(after));
    }

    /// A round with one question, of which the interviewer thinks alike in everything.
    private void mock(RoundType type, String question, String grade) throws Exception {
        var plan = new RoundPlan(
                Optional.empty(),
                1,
                type,
                type.label(),
                45,
                List.of(new RoundPlan.Item(type, ExerciseId.question(new Slug(question)), 45)),
                OptionalDouble.empty());
        SessionId id = sessions.begin(plan);
        happened(id, SessionLog.Kind.STAGE, "{'item':0,'stage':1}", Duration.ofMinutes(6));
        happened(id, SessionLog.Kind.ENDED, "{}", Duration.ofMinutes(40));
        happened(
                id,
                SessionLog.Kind.GRADED,
                "{'by':'interviewer','grades':{'a':'%s','b':'%s'}}".formatted(grade, grade),
                Duration.ofMinutes(41));
    }

    @Test
    void everyKindOfRoundOfTheLoopHasItsFigure() {
        assertThat(readiness.loop()).isEqualTo(InterviewLoop.TYPICAL);
        assertThat(readiness.rounds(history.now()))
                .extracting(RoundReadiness::discipline)
                .containsExactlyInAnyOrder(Discipline.CODING, Discipline.DESIGN, Discipline.BEHAVIORAL);
        assertThat(of(Discipline.DESIGN).raises()).hasSize(3);
    }

    @Test
    void aQuestionThatWentWellRaisesItsKindOfRoundOnly() {
        double design = of(Discipline.DESIGN).practice();
        double behavioral = of(Discipline.BEHAVIORAL).practice();

        var question = ExerciseId.of("question:url-shortener");
        store.journal().done().add(PracticeEntry.rated(question, Rating.EASY, Duration.ofMinutes(40), NOON));

        assertThat(of(Discipline.DESIGN).practice()).isGreaterThan(design);
        assertThat(of(Discipline.BEHAVIORAL).practice()).isEqualTo(behavioral);
    }

    @Test
    void mockRoundsPutPracticeRight() throws Exception {
        RoundReadiness before = of(Discipline.DESIGN);

        mock(RoundType.DESIGN, "url-shortener", "strong-yes");

        RoundReadiness after = of(Discipline.DESIGN);
        assertThat(after.reason()).contains("Your mock round went better than expected");
        assertThat(after.chance() - after.practice()).isGreaterThan(0.05);
        assertThat(before.chance()).isCloseTo(before.practice(), offset(1e-9));
        assertThat(after.low()).isGreaterThan(before.low());
        assertThat(of(Discipline.CODING).reason()).contains("haven't done a mock round");
    }

    @Test
    void aRoundWhoseForecastIsUnknownPutsNothingRight() throws Exception {
        SessionId id = SessionId.next(new Random(9));
        happened(
                id,
                SessionLog.Kind.ROUND,
                "{'number':1,'type':'design','name':'Design','minutes':45,'items':[]}",
                Duration.ZERO);
        happened(id, SessionLog.Kind.ENDED, "{}", Duration.ofMinutes(1));
        happened(id, SessionLog.Kind.GRADED, "{'by':'interviewer','grades':{'a':'no'}}", Duration.ofMinutes(2));

        assertThat(of(Discipline.DESIGN).reason()).contains("haven't done a mock round");
    }

    /// A round with one question. Only the candidate graded it, with a strong yes.
    private void selfRated(String notes, Duration end) throws Exception {
        var question = ExerciseId.question(new Slug("url-shortener"));
        SessionId id = sessions.begin(new RoundPlan(
                Optional.empty(),
                1,
                RoundType.DESIGN,
                "Design",
                45,
                List.of(new RoundPlan.Item(RoundType.DESIGN, question, 45)),
                OptionalDouble.empty()));
        happened(id, SessionLog.Kind.NOTES, "{'item':0,'text':'%s'}".formatted(notes), Duration.ZERO);
        happened(id, SessionLog.Kind.ENDED, "{}", end);
        happened(id, SessionLog.Kind.PREDICTED, "{'grades':{'a':'strong-yes'}}", end);
        happened(id, SessionLog.Kind.GRADED, "{'by':'self','grades':{'a':'strong-yes'}}", end);
    }

    @Test
    void roundsWithoutEvidenceChangeNothing() throws Exception {
        RoundReadiness before = of(Discipline.DESIGN);

        selfRated("Everything I said.", Duration.ofSeconds(4));
        selfRated("", Duration.ofMinutes(45));

        assertThat(of(Discipline.DESIGN)).isEqualTo(before);

        selfRated("Everything I said.", Duration.ofMinutes(45));

        assertThat(of(Discipline.DESIGN).mocks()).isZero();
    }

    @Test
    void whatADesignInterviewMeasuredCounts() {
        MockRoundLinker rooms = sessions.ownRooms();
        var design = new RoundPlan.Item(RoundType.DESIGN, ExerciseId.of("design:news-feed"), 45);
        String round = rooms.enter("", design, "/design/news-feed/1").text();
        assertThat(of(Discipline.DESIGN).mocks()).isZero();

        var result = new RoundItem.Result(16, Optional.of(Grade.YES), "It held.");
        rooms.leave(round, "/design/news-feed/1", result);

        assertThat(of(Discipline.DESIGN).mocks()).isOne();
    }

    @Test
    void aDesignInterviewKeepsThePredictionFromBeforeItBegan() {
        var design = new RoundPlan.Item(RoundType.DESIGN, ExerciseId.of("design:news-feed"), 45);
        double before = readiness.foreseen(RoundType.DESIGN).orElseThrow();

        SessionId round = sessions.ownRooms().enter("", design, "/design/news-feed/1");

        assertThat(sessions.round(round).orElseThrow().plan().foreseen()).hasValue(before);
    }

    @Test
    void whoeverWatchesALoopIsToldThatItsDesignInterviewEnded() {
        var design = new RoundPlan.Item(RoundType.DESIGN, ExerciseId.of("design:news-feed"), 45);
        SessionId loop = SessionId.next(new Random(7));
        var plan = new RoundPlan(
                Optional.of(loop), 1, design.type(), "Design", 45, List.of(design), OptionalDouble.empty());
        String round = sessions.begin(plan).text();
        sessions.ownRooms().enter(round, design, "/design/news-feed/1");
        changedLoops.clear();

        var result = new RoundItem.Result(16, Optional.of(Grade.YES), "It held.");
        sessions.ownRooms().leave(round, "/design/news-feed/1", result);

        assertThat(changedLoops).containsExactly(loop);
    }

    @Test
    void ownGradesInAMockRoundNeitherAddToPracticeNorHideIt() throws Exception {
        ExerciseId question = ExerciseId.question(new Slug("url-shortener"));
        Instant yesterday = NOON.minus(Duration.ofDays(1));
        store.journal().done().add(PracticeEntry.rated(question, Rating.HARD, Duration.ofMinutes(40), yesterday));
        double before = of(Discipline.DESIGN).practice();

        selfRated("Everything I said.", Duration.ofMinutes(45));

        assertThat(history.now().of(question)).map(LearnedExercise::rating).contains(Rating.EASY);
        assertThat(of(Discipline.DESIGN).practice()).isEqualTo(before);
    }

    @Test
    void theQuestionOfAMockRoundWasPracticed() throws Exception {
        mock(RoundType.DESIGN, "url-shortener", "yes");

        assertThat(history.now().of(ExerciseId.question(new Slug("url-shortener"))))
                .map(LearnedExercise::rating)
                .contains(Rating.GOOD);
        assertThat(history.now().minutes()).containsEntry(Discipline.DESIGN, 40);
    }

    @Test
    void timeIsShownByStage() throws Exception {
        mock(RoundType.DESIGN, "url-shortener", "yes");

        List<StageTimes.OfRound> times = StageTimes.of(
                new PastRounds(store.journal().sessions()).all(),
                ALL.interview().frames());

        assertThat(times).hasSize(1);
        assertThat(times.getFirst().stages())
                .extracting(StageTimes.OfStage::median)
                .startsWith(Duration.ofMinutes(6), Duration.ofMinutes(34), Duration.ZERO);
    }
}
