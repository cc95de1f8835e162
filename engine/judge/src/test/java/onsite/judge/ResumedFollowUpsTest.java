package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.judge.tests.TestCaseCache;
import onsite.runner.language.Compilation;
import onsite.runner.language.Program;
import onsite.runner.run.ResumableRunner;
import onsite.runner.run.RunLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Follow-up tests continue in the process that earned the verdict.
final class ResumedFollowUpsTest {
    private static final Duration CPU = Duration.ofSeconds(5);
    private static final List<String> TWO_TESTS = List.of("[1]", "[1]");

    /// Returns and prints the number of calls so far.
    private static String counter(Language language) {
        return switch (language) {
            case JAVA -> """
                    class Solution {
                        static int calls;
                        int climbStairs(int n) { System.out.print("call " + ++calls); return calls; }
                    }""";
            case PYTHON -> """
                    calls = []
                    def climb_stairs(n):
                        calls.append(n)
                        print("call", len(calls), end="")
                        return len(calls)
                    """;
            case GO -> """
                    var calls int
                    func climbStairs(n int) int { calls++; fmt.Print("call ", calls); return calls }""";
            case CPP -> """
                    int calls;
                    class Solution { public: int climbStairs(int n) { cout << "call " << ++calls; return calls; } };""";
            default -> """
                    let calls = 0;
                    function climbStairs(n) { process.stdout.write(`call ${++calls}`); return calls; }""";
        };
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SQL")
    @Tag("slow")
    void aSecondBatchRunsInTheSameProcessAndNoLaterRunDoes(Language language) throws Exception {
        Fixture.assumeInstalled(language);
        Problem problem = Fixture.problem("climbing-stairs");
        var code = new Submission(
                problem.id(),
                language,
                new TreeMap<>(Map.of(language.fileName(), counter(language))),
                Optional.empty());
        var compiled = (Compilation.Done<Program>) Fixture.support(language).compile(code, problem.signature());

        try (Program program = compiled.program();
                var runner = new ResumableRunner(Fixture.judge().components().runner())) {
            RunLog first = runner.run(program, problem.limits(), CPU, TWO_TESTS, (_, _) -> true);
            assertThat(said(first)).containsExactly("1: call 1", "2: call 2");

            List<Integer> heard = new ArrayList<>();
            RunLog second = runner.resume(first, CPU, TWO_TESTS, (test, _) -> heard.add(test))
                    .orElseThrow();
            assertThat(said(second)).containsExactly("3: call 3", "4: call 4");
            assertThat(heard).containsExactly(0, 1);
            assertThat(runner.resume(first, CPU, TWO_TESTS, (_, _) -> true)).isEmpty();

            assertThat(said(runner.run(program, problem.limits(), CPU, TWO_TESTS, (_, _) -> true)))
                    .containsExactly("1: call 1", "2: call 2");
        }
    }

    private static List<String> said(RunLog log) {
        assertThat(log.ending()).isEqualTo(RunLog.Ending.COMPLETE);
        return IntStream.range(0, log.outcomes().size())
                .mapToObj(i -> ((RunLog.Answered) log.outcomes().get(i)).json() + ": " + log.printedDuring(i))
                .toList();
    }

    @Test
    void whatTheVerdictsTestsLeaveBehindFailsNoFollowUp() throws Exception {
        Problem problem = Fixture.problem("contains-duplicate");
        TestCaseCache tests = Fixture.judge().components().tests();
        int forVerdict = tests.forVerdict(problem, Language.PYTHON).size();
        String wearsOut = """
                calls = []
                def contains_duplicate(nums):
                    calls.append(0)
                    assert len(calls) <= %d
                    return len(set(nums)) < len(nums)
                """.formatted(forVerdict);

        Judgement judgement = Fixture.judged("contains-duplicate", Language.PYTHON, wearsOut);

        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(judgement.followUp()).isEmpty();
        assertThat(judgement.testsPassed()).isGreaterThan(forVerdict);
    }

    @Test
    @Tag("slow")
    void javaScriptThatReadsStandardInputFindsItEmpty() {
        Fixture.assumeInstalled(Language.JAVASCRIPT);
        String script = "const lines = require('fs').readFileSync(0, 'utf8').split('\\n');";

        assertThat(Fixture.judged("two-sum", Language.JAVASCRIPT, script).label())
                .isEqualTo("Wrong Signature");
    }
}
