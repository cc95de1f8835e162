package onsite.app.admin.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import onsite.app.exercises.labs.LabType;
import onsite.app.exercises.systemdesign.SystemDesignType;
import onsite.app.platform.registry.ContentCheckTask.Inputs;
import onsite.app.study.lessons.LessonVerifier;
import onsite.exercise.Language;
import onsite.runner.JudgeEnvironment;
import onsite.runner.language.Toolchain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PassedCheckCacheTest {
    @TempDir
    private Path cache;

    @TempDir
    private Path exercise;

    private PassedCheckCache on(String sandbox, String go) {
        var toolchain = Toolchain.found(Language.GO, go, Path.of("go"));
        return new PassedCheckCache(
                cache, new JudgeEnvironment(sandbox, true, List.of(toolchain), List.of()), Clock.systemUTC());
    }

    private String key(PassedCheckCache proofs, Class<?> prover) {
        return proofs.key(new Inputs(exercise, prover)).orElseThrow();
    }

    @Test
    void theKeyChangesWithEverythingThatAProofDependsOn() throws IOException {
        Path file = Files.writeString(exercise.resolve("a.txt"), "one");
        PassedCheckCache proofs = on("bubblewrap", "1.26");
        String first = key(proofs, SystemDesignType.class);
        assertThat(key(on("bubblewrap", "1.26"), SystemDesignType.class)).isEqualTo(first);

        String otherCode = key(proofs, ProblemChecks.class);
        String otherSandbox = key(on("none", "1.26"), SystemDesignType.class);
        String otherGo = key(on("bubblewrap", "1.27"), SystemDesignType.class);
        Files.writeString(file, "two");
        String edited = key(proofs, SystemDesignType.class);
        Files.move(file, exercise.resolve("b.txt"));
        String renamed = key(proofs, SystemDesignType.class);

        assertThat(List.of(first, otherCode, otherSandbox, otherGo, edited, renamed))
                .doesNotHaveDuplicates();
    }

    @Test
    void aProofDependsOnTheModulesThatItReachesAndOnNoOthers() throws IOException {
        assertThat(new CheckCodeFingerprint().modules(LabType.class).toString())
                .contains("engine/labs/", "engine/linearizability/", "engine/harness/")
                .doesNotContain("engine/career/", "engine/judge/");
    }

    @Test
    void aLessonsProofDependsOnTheSimulator() throws IOException {
        assertThat(new CheckCodeFingerprint().modules(LessonVerifier.class).toString())
                .contains("engine/simulation/");
    }

    @Test
    void aCorruptEntryIsNoProof() throws IOException {
        PassedCheckCache proofs = on("bubblewrap", "1.26");
        proofs.remember("key", ContentCheckResult.passed(List.of("slow"), List.of("3 tests")));
        assertThat(proofs.find("key").orElseThrow().warnings()).containsExactly("slow");

        Files.writeString(cache.resolve("key"), "{\"day\":");

        assertThat(proofs.find("key")).isEmpty();
    }
}
