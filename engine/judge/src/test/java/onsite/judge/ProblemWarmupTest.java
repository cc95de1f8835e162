package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The first submission to a problem, whose tests and limit nobody has needed so far.
@Tag("slow")
class ProblemWarmupTest {
    private final String version = "new" + UUID.randomUUID().toString().substring(0, 8);

    @BeforeAll
    static void needsPython() {
        Fixture.assumeInstalled(Language.PYTHON);
    }

    @AfterEach
    void forget() throws IOException {
        for (Path file : cached()) {
            Files.delete(file);
        }
    }

    @Test
    void openingAProblemMakesItsTestsAndMeasuresItsLimit() throws Exception {
        Fixture.judge().prepare(problem(Limits.DEFAULT), Language.PYTHON).get();

        assertThat(cached()).extracting(ProblemWarmupTest::folder).containsExactlyInAnyOrder("tests", "limits");
    }

    @Tag("long")
    @Test
    void anUnpreparedVerdictDoesNotWaitForTheLimit() throws Exception {
        Judgement judgement = judged(problem(Limits.DEFAULT));

        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(cached())
                .extracting(ProblemWarmupTest::folder)
                .contains("tests")
                .doesNotContain("limits");
    }

    @Test
    void whoNeedsMoreThanTheLeastLimitIsHeldAgainstTheMeasuredOne() throws Exception {
        Limits limits = Limits.DEFAULT;
        Judgement judgement = judged(problem(new Limits(
                1_000,
                Duration.ofNanos(1_000),
                limits.cpuMax(),
                limits.wall(),
                limits.memoryBytes(),
                limits.outputBytes(),
                limits.processes(),
                limits.sizesPythonSkips(),
                limits.bans(),
                limits.followUpBans())));

        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(cached()).extracting(ProblemWarmupTest::folder).containsOnlyOnce("tests", "limits");
    }

    private Judgement judged(Problem problem) throws InterruptedException {
        return Fixture.judge()
                .judge(
                        problem,
                        Submission.of(problem.slug(), Language.PYTHON, Fixture.TWO_SUM_PYTHON),
                        new TestScope.All(),
                        JudgingListener.NONE);
    }

    private Problem problem(Limits limits) {
        return ProblemVariants.with(Fixture.problem("two-sum"), limits, version);
    }

    private static String folder(Path cached) {
        return TestedGo.cache().relativize(cached).getName(0).toString();
    }

    private List<Path> cached() throws IOException {
        try (Stream<Path> files = Files.walk(TestedGo.cache(), 2)) {
            return files.filter(file -> file.getFileName().toString().contains(version))
                    .toList();
        }
    }
}
