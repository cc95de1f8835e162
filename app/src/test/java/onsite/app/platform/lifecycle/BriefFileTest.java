package onsite.app.platform.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.exercises.assisted.AssistedType;
import onsite.app.exercises.concurrency.KataType;
import onsite.app.exercises.integration.IntegrationType;
import onsite.app.exercises.labs.LabType;
import onsite.app.exercises.levels.LevelsType;
import onsite.app.exercises.objectdesign.ObjectDesignType;
import onsite.app.exercises.sql.SqlType;
import onsite.app.exercises.squash.SquashType;
import onsite.app.platform.roundkinds.InterviewScript;
import onsite.catalog.Diagnostics;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.interviewer.Brief;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BriefFileTest {
    private static final Slug SLUG = new Slug("cache");

    @TempDir
    private Path content;

    private final Diagnostics diagnostics = new Diagnostics();

    private Optional<BriefFile> read(String yaml, int stages) throws IOException {
        Files.writeString(
                Files.createDirectories(content.resolve("interview/briefs/labs"))
                        .resolve("cache.yaml"),
                yaml);
        return BriefFile.read(content, "labs", SLUG, stages, diagnostics);
    }

    @Test
    void aMissingBriefIsNoMistake() {
        assertThat(BriefFile.read(content, "labs", SLUG, 1, diagnostics)).isEmpty();
        assertThat(diagnostics.all()).isEmpty();
    }

    @Test
    void aBriefNeedsOneEntryForEachStage() throws IOException {
        assertThat(read("stages:\n- approach: Use a lease.\n", 1)).isPresent();
        assertThat(read("stages:\n- approach: Use a lease.\n", 2)).isEmpty();
        assertThat(diagnostics.all().toString()).contains("interview/briefs/labs/cache.yaml", "2 stages");
    }

    static Stream<ExerciseType<?>> types() {
        return Stream.of(
                new LevelsType(),
                new IntegrationType(),
                new SquashType(),
                new SqlType(),
                new ObjectDesignType(),
                new KataType(),
                new LabType(),
                new AssistedType());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("types")
    <E> void everyShippedExerciseHasABriefForEachStage(ExerciseType<E> type) {
        InterviewScript script =
                new ExerciseTypeFeature<>(type).roundKinds().getFirst().script().orElseThrow();
        for (E exercise : type.read(TestContent.ALL).exercises()) {
            var id = new ExerciseId(type.names().kind(), type.slug(exercise));
            int stages = type.interview().orElseThrow().statements(exercise).size();
            Optional<BriefFile> file =
                    BriefFile.read(TestContent.ALL, type.names().folder(), id.slug(), stages, diagnostics);
            assertThat(file).as("%s: %s", id, diagnostics.all()).isPresent();
            for (int stage = 1; stage <= stages; stage++) {
                Brief brief = script.brief(id, stage, TestContent.all()).orElseThrow();
                assertThat(brief.hints()).as("hints of %s, stage %s", id, stage).isNotEmpty();
            }
        }
    }
}
