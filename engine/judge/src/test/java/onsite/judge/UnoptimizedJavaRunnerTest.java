package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.judge.tests.CpuLimitCalibrator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class UnoptimizedJavaRunnerTest {
    private static final Problem PROBLEM = Fixture.problem("two-sum");
    private static final JudgingListener UNMEASURED = new JudgingListener() {
        @Override
        public CompletableFuture<?> abandoned() {
            return CompletableFuture.completedFuture(true);
        }
    };
    private static Judge judge;

    /// Sets the references' times, so that Python looks slow and Java starts without its optimizer.
    @BeforeAll
    static void open(@TempDir Path generated) throws IOException {
        Files.createSymbolicLink(
                generated.resolve("tests"), Fixture.programRunner().cache().resolve("tests"));
        var limits = new CpuLimitCalibrator(
                generated,
                language -> Judge.version(Fixture.programRunner(), language),
                (_, _) -> OptionalLong.empty());
        limits.remember(PROBLEM, Language.PYTHON, 200_000); // any more would be measured again
        limits.remember(PROBLEM, Language.JAVA, 1);
        judge = new Judge(Fixture.programRunner(), generated);
    }

    @AfterAll
    static void close() {
        judge.close();
    }

    @Test
    void allTestsRunInOneProcess() throws Exception {
        Judgement usual = judged(python("print(len(nums), target)"));
        Judgement plain = judge.verdict(PROBLEM, python("print(len(nums), target)"));

        assertThat(usual.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(usual.cases())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("cpuMicros")
                .isEqualTo(plain.cases());
        assertThat(judged(python("print(len(calls))")).cases())
                .as("the first test of each process")
                .filteredOn(test -> test.printed().strip().equals("1"))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if target == 100 and len(nums) > 1000: return [0, 0]",
                "if nums[-2] == 900_000_001: raise ValueError",
                "seen = vars(sys).setdefault('leaked', {})"
            })
    void aRunFailsOnTheSameTestWithAndWithoutShortcuts(String mistake) throws Exception {
        Judgement usual = judged(python(mistake));
        Judgement plain =
                judge.verdict(PROBLEM, python(mistake), PROBLEM.limits().cpuMax());

        assertThat(usual.verdict()).isEqualTo(plain.verdict()).isIn(Verdict.WRONG_ANSWER, Verdict.RUN_TIME_ERROR);
        assertThat(usual.failure().orElseThrow().test())
                .isEqualTo(plain.failure().orElseThrow().test());
    }

    @Test
    void codeRemembersAllEarlierCalls() throws Exception {
        int tests = judged(python("pass")).cases().size();
        String source = "count = []\n"
                + Fixture.TWO_SUM_PYTHON.replace(
                        "seen = {}",
                        "seen = {}; count.append(1)\n        if len(count) == " + tests + ": return [0, 0]");

        assertThat(judged(Submission.of(PROBLEM.slug(), Language.PYTHON, source))
                        .verdict())
                .isEqualTo(Verdict.WRONG_ANSWER);
    }

    @Test
    void javaThatNeedsTheOptimizerIsAccepted() throws Exception {
        String source = """
                class Solution {
                    static final boolean PLAIN = java.lang.management.ManagementFactory.getRuntimeMXBean()
                            .getInputArguments().contains("-XX:TieredStopAtLevel=1");
                    int[] twoSum(int[] nums, int target) {
                        while (PLAIN && nums.length > 1000) {}
                        var seen = new HashMap<Integer, Integer>();
                        for (int i = 0; ; seen.put(nums[i], i++)) {
                            if (seen.containsKey(target - nums[i])) return new int[] {seen.get(target - nums[i]), i};
                        }
                    }
                }
                """;

        assertThat(judged(Submission.of(PROBLEM.slug(), Language.JAVA, source)).verdict())
                .isEqualTo(Verdict.ACCEPTED);
    }

    /// A correct solution with one more line. It hides its state where only a test would.
    private static Submission python(String line) {
        Fixture.assumeInstalled(Language.PYTHON);
        String source = Fixture.TWO_SUM_PYTHON.replace(
                "seen = {}", "seen = {}; calls = vars(sys).setdefault('calls', []); calls.append(1)\n        " + line);
        return Submission.of(PROBLEM.slug(), Language.PYTHON, source);
    }

    private static Judgement judged(Submission submission) throws InterruptedException {
        return judge.judge(PROBLEM, submission, new TestScope.All(), UNMEASURED);
    }
}
