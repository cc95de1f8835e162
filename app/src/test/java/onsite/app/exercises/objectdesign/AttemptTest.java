package onsite.app.exercises.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import onsite.app.TestContent;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.editor.StagedAttempt;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.store.Draft.Origin;
import onsite.app.platform.store.Draft.Text;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;
import onsite.objectdesign.ObjectDesignCatalog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttemptTest {
    private static final SortedMap<Slug, ObjectDesign> ALL =
            ObjectDesignCatalog.read(TestContent.ALL).designs();
    private static final ObjectDesign LOT = Objects.requireNonNull(ALL.get(new Slug("parking-lot")));
    private static final List<Task> TASKS =
            LOT.stages().stream().map(stage -> new Task(LOT, stage)).toList();
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

    private record Task(ObjectDesign design, DesignStage stage) {
        ExerciseId exercise() {
            return new ExerciseId(ExerciseRegistry.OBJECT, design.slug());
        }

        ExerciseId id() {
            return new ExerciseStage(exercise(), stage.number())
                    .idAmong(design.stages().size());
        }
    }

    @TempDir
    private Path directory;

    private Store store;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private StagedAttempt attempt(Task task, Instant since, Instant now) {
        return new StagedAttempt(
                store.journal(), task.exercise(), task.design().stages().size(), since, now);
    }

    private static InitialEditorCode code(Task task, StagedAttempt attempt) {
        return attempt.code(
                new ObjectDesignEditorAdapter(), task.design(), task.stage().number(), Language.JAVA, true);
    }

    private void pass(Task task, Instant at) {
        SubmissionId id = SubmissionId.next(at, new Random(task.stage().number()));
        store.submissions()
                .accept(
                        PersonId.LOCAL,
                        id,
                        new Submission(task.id(), Language.JAVA, task.stage().reference(), Optional.empty()),
                        new TestScope.All(),
                        at);
        store.submissions().judged(id, Judgements.accepted(), at);
    }

    @Test
    void aStageStartsWithTheCodeThatPassedTheOneBefore() {
        var attempt = attempt(TASKS.getFirst(), Instant.EPOCH, NOON);
        assertThat(attempt.next()).isEqualTo(1);
        assertThat(code(TASKS.getFirst(), attempt).starter())
                .contains("class ParkingLot implements Garage", "ParkingLot(List<Size> spots) {}")
                .contains("//// Ticket.java\nclass Ticket {}")
                .doesNotContain("Spots");

        pass(TASKS.getFirst(), NOON);

        assertThat(attempt.next()).isEqualTo(2);
        assertThat(attempt.isOpen(3)).isFalse();
        assertThat(code(TASKS.get(1), attempt).starter()).contains("final class Spots");
    }

    @Test
    void aRefactoringStartsWithWorkingCode() {
        ObjectDesign rates = Objects.requireNonNull(ALL.get(new Slug("parcel-rates")));
        Task first = new Task(rates, rates.stages().getFirst());

        assertThat(code(first, attempt(first, Instant.EPOCH, NOON)).starter())
                .contains("class PostOffice implements Counter", "if (service == Service.LOCKER)");
    }

    @Test
    void switchingLanguagesDoesNotSolveTheSecondStageOfARefactoring() {
        ObjectDesign rates = Objects.requireNonNull(ALL.get(new Slug("parcel-rates")));

        for (Language language : List.of(Language.JAVA, Language.PYTHON, Language.GO)) {
            DesignStage first = rates.in(language).orElseThrow().stages().getFirst();
            assertThat(new ObjectDesignEditorAdapter().starter(rates, 2, language))
                    .contains(InitialEditorCode.join(first.tangled()));
        }
    }

    @Test
    void aNewAttemptKeepsTheOldCodeAsAVersion() {
        var editor = new DraftKey.OfExercise(TASKS.getFirst().id(), Language.JAVA);
        store.journal().drafts().save(editor, Text.of("old"), Origin.UNKNOWN, 0, List.of(), NOON);
        TASKS.forEach(task -> pass(task, NOON));
        assertThat(attempt(TASKS.getFirst(), Instant.EPOCH, NOON).next()).isEqualTo(TASKS.size());

        var again = attempt(TASKS.getFirst(), NOON, NOON.plus(Duration.ofDays(8)));

        assertThat(again.next()).isEqualTo(1);
        assertThat(code(TASKS.getFirst(), again).draft().orElseThrow().text().source())
                .contains("class ParkingLot implements Garage");
        assertThat(store.journal().drafts().earlier(editor))
                .extracting(earlier -> earlier.text().source())
                .containsExactly("old");
    }
}
