package onsite.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// With a single worker, these tests would hang if somebody held up the others.
@Timeout(60)
@Tag("slow")
class ProgramRunnerTest {
    private static final Judgement VERDICT = new Judgement(
            Verdict.ACCEPTED,
            ExerciseId.of("two-sum"),
            Language.PYTHON,
            1,
            1,
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Judgement.Timings.NONE,
            0,
            "");

    @TempDir
    private Path cache;

    private ProgramRunner open() throws Exception {
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        return ProgramRunner.open(
                new ProgramRunnerSettings(cache, 1).withToolchains(toolchains).forOneIn(Language.PYTHON));
    }

    /// A training run that leaves no cache would be repeated at every start, and takes seconds.
    @Test
    void everyTrainingRunLeavesItsCache() throws Exception {
        try (ProgramRunner programRunner = open();
                Stream<Path> files = Files.list(
                        programRunner.toolchains().resolve(programRunner.jdk().harnessVersion()))) {
            assertThat(files.map(Path::toString).filter(name -> name.endsWith(".aot.lock")))
                    .isNotEmpty()
                    .allSatisfy(lock -> assertThat(Path.of(lock.replaceFirst("\\.lock$", "")))
                            .isNotEmptyFile());
        }
    }

    @Test
    void slowExercisesAndExplanationsHoldUpNoVerdict() throws Exception {
        var announced = new ArrayList<Judgement>();
        var waiting = new JudgingListener() {
            @Override
            public void explaining(Judgement verdict) {
                announced.add(verdict);
            }
        };
        try (ProgramRunner programRunner = open();
                ExecutionSlot slow = programRunner.acquire(JudgingListener.NONE)) {
            slow.moveToUntimedPool();
            try (ExecutionSlot explained = programRunner.acquire(waiting)) {
                explained.explain(VERDICT);
                assertThat(announced).containsExactly(VERDICT);
                try (ExecutionSlot quick = programRunner.acquire(JudgingListener.NONE)) {
                    assertThat(quick.cache()).isEqualTo(cache);
                }
            }
            assertThat(programRunner.someoneWaits()).isFalse();
        }
    }
}
