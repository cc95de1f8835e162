package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// What a submission printed is shown, whatever ended it.
@Tag("slow")
class PrintsTest {

    @Tag("long")
    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void beforeALoopWithoutEnd(Language language) throws InterruptedException {
        String body = switch (language) {
            case JAVA -> "while (true) { }";
            case PYTHON -> "while True: pass";
            case GO -> "for { }";
            default -> throw language.notCore();
        };
        printsBefore(language, "", body, Verdict.TIME_LIMIT_EXCEEDED);
    }

    @Tag("long")
    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void beforeASleep(Language language) throws InterruptedException {
        String imports = switch (language) {
            case JAVA -> "";
            case PYTHON -> "import time";
            case GO -> "import \"time\"";
            default -> throw language.notCore();
        };
        String body = switch (language) {
            case JAVA -> "java.util.concurrent.locks.LockSupport.parkNanos(3_600_000_000_000L); return null;";
            case PYTHON -> "time.sleep(3600)";
            case GO -> "time.Sleep(time.Hour); return nil";
            default -> throw language.notCore();
        };
        printsBefore(language, imports, body, Verdict.TIME_LIMIT_EXCEEDED);
    }

    @Tag("long")
    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void beforeMemoryRunsOut(Language language) throws InterruptedException {
        String body = switch (language) {
            case JAVA -> "var all = new java.util.ArrayList<long[]>(); while (true) { all.add(new long[1 << 20]); }";
            case PYTHON -> "kept = []\n        while True: kept.append(bytearray(1 << 23))";
            case GO ->
                "var all [][]byte; for { b := make([]byte, 1<<23); for i := range b { b[i] = 1 }; all = append(all, b) }";
            default -> throw language.notCore();
        };
        printsBefore(language, "", body, Verdict.MEMORY_LIMIT_EXCEEDED);
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void beforeTooMuchIsPrinted(Language language) throws InterruptedException {
        String body = switch (language) {
            case JAVA -> "while (true) { System.out.println(\"and more\".repeat(99)); }";
            case PYTHON -> "while True: print('and more' * 99)";
            case GO -> "for { println(\"and more, and more, and more, and more\") }";
            default -> throw language.notCore();
        };
        printsBefore(language, "", body, Verdict.OUTPUT_LIMIT_EXCEEDED);
    }

    /// Most tests print nothing, and the next one's prints aren't theirs.
    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void besideTheirOwnTest(Language language) throws InterruptedException {
        String source = switch (language) {
            case JAVA ->
                "class Solution { int[] twoSum(int[] nums, int target) { if (target > 8) { System.out.print(target); } return nums; } }";
            case PYTHON ->
                "class Solution:\n    def two_sum(self, nums, target):\n        if target > 8: print(target, end='')\n        return nums\n";
            case GO ->
                "package solution\nfunc twoSum(nums []int, target int) []int {\n\tif target > 8 {\n\t\tprint(target)\n\t}\n\treturn nums\n}\n";
            default -> throw language.notCore();
        };
        Problem problem = Fixture.problem("two-sum");

        Judgement judgement = Fixture.judge()
                .judge(
                        problem,
                        Submission.of(problem.slug(), language, source),
                        new TestScope.Custom(List.of("[[2,5],7]", "[[3,6],9]", "[[1,3],4]", "[[5,6],11]")),
                        JudgingListener.NONE);

        assertThat(judgement.cases()).extracting(Judgement.CaseResult::printed).containsExactly("", "9", "", "11");
    }

    private static void printsBefore(Language language, String imports, String body, Verdict verdict)
            throws InterruptedException {
        String source = switch (language) {
            case JAVA ->
                "class Solution { int[] twoSum(int[] nums, int target) { System.out.println(\"looking for \" + target); "
                        + body
                        + " } }";
            case PYTHON ->
                imports
                        + "\nclass Solution:\n    def two_sum(self, nums, target):\n        print('looking for', target)\n        "
                        + body
                        + "\n";
            case GO ->
                "package solution\n"
                        + imports
                        + "\nfunc twoSum(nums []int, target int) []int {\n\tprintln(\"looking for\", target)\n\t"
                        + body
                        + "\n}\n";
            default -> throw language.notCore();
        };
        Problem problem = verdict == Verdict.TIME_LIMIT_EXCEEDED
                ? ProblemVariants.withWall(Fixture.problem("two-sum"), Duration.ofSeconds(2))
                : ProblemVariants.withAmpleTime(Fixture.problem("two-sum"));

        Judgement judgement = Fixture.judge()
                .judge(
                        problem,
                        Submission.of(problem.slug(), language, source),
                        new TestScope.Custom(List.of("[[2,7,11,15],9]")),
                        JudgingListener.NONE);

        assertThat(judgement.verdict()).isEqualTo(verdict);
        assertThat(judgement.cases().getFirst().printed()).startsWith("looking for 9\n");
    }
}
