package onsite.app.platform.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.context.Feature;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Submissions for a stage count as practice of the whole exercise, and don't finish it.
class ExerciseStageTest {
    private static final LoadedContent ALL = TestContent.all();
    private static final ExerciseId LOT = new ExerciseId(ExerciseRegistry.OBJECT, new Slug("parking-lot"));
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

    @TempDir
    private Path directory;

    private final Random random = new Random(7);
    private Store store;
    private PracticeHistory history;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
        history = new PracticeHistory(
                store.journal(),
                new MockRoundHistory(new MockEventLog(store.journal())),
                Feature.exercises(FeatureRegistry.ALL, ALL, store.journal()),
                ALL.interview(),
                new ReviewScheduler(SchedulerSettings.DEFAULT),
                ZoneOffset.UTC,
                () -> Instant.parse("2100-01-01T00:00:00Z"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void submit(ExerciseId exercise, Judgement judgement, int minute) {
        Instant at = NOON.plus(Duration.ofMinutes(minute));
        SubmissionId id = SubmissionId.next(at, random);
        var files = new TreeMap<>(Map.of("ParkingLot.java", "class ParkingLot {}"));
        store.submissions()
                .accept(
                        PersonId.LOCAL,
                        id,
                        new Submission(exercise, Language.JAVA, files, Optional.empty()),
                        new TestScope.All(),
                        at);
        store.submissions().judged(id, judgement, at);
    }

    private static ExerciseId stage(int number) {
        return new ExerciseStage(LOT, number).id();
    }

    @Test
    void aStageHasTheNameOfItsExercise() {
        assertThat(ExerciseStage.of(stage(2))).contains(new ExerciseStage(LOT, 2));
        assertThat(ExerciseStage.of(LOT)).isEmpty();
        assertThat(ExerciseStage.of(ExerciseId.of("two-stage-2"))).isEmpty();
        assertThat(history.exercises().name(stage(2))).isEqualTo("Parking lot, stage 2");
        assertThat(ExerciseRegistry.address(stage(2))).isEqualTo("/object/parking-lot?stage=2");
    }

    @Test
    void aPassedStageTakesTimeButFinishesNothing() {
        submit(stage(1), Judgements.wrong(), 0);
        assertThat(history.now().unsolved()).isEqualTo(Map.of(LOT, 1));
        submit(stage(1), Judgements.accepted(), 20);

        PracticeSnapshot now = history.now();

        assertThat(now.isDone(LOT)).isFalse();
        assertThat(now.exercises()).isEmpty();
        assertThat(now.unsolved()).isEmpty();
        assertThat(now.on(LocalDate.of(2026, 11, 24)).minutes()).isEqualTo(30);
    }

    @Test
    void theLastStageIsRatedByAllOfThem() {
        submit(stage(1), Judgements.accepted(), 0);
        submit(stage(2), Judgements.wrong(), 5);
        submit(stage(2), Judgements.wrong(), 10);
        submit(stage(2), Judgements.accepted(), 20);
        submit(stage(3), Judgements.accepted(), 30);
        submit(LOT, Judgements.accepted(), 40);

        ExerciseReviewState known = history.now().of(LOT).orElseThrow();

        assertThat(history.now().exercises()).containsOnlyKeys(LOT);
        assertThat(known.rating()).isEqualTo(Rating.HARD);
        assertThat(known.last().reason()).isEqualTo("Hard: you needed 3 submissions for one stage.");
    }
}
