package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import org.junit.jupiter.api.Test;

class JudgementFormatterTest {
    private static String text(Judgement judgement, Language language, String source, TerminalColors paint) {
        Submission submission = Submission.of(new Slug("two-sum"), language, source);
        return String.join("\n", JudgementFormatter.lines(judgement, Judgements.twoSum(), submission, paint));
    }

    @Test
    void anAcceptedOneIsOneLineAndItsCircumstances() {
        assertThat(text(Judgements.accepted(), Language.JAVA, "class Solution {}", TerminalColors.NONE))
                .isEqualTo("""
                        ✓ Accepted                61 of 61 tests      4.1 ms    3.1 MB

                          Two Sum in Java · compiled in 118 ms\
                        """);
    }

    @Test
    void aWrongOneShowsTheSmallestInputThenTheTestThenTheLine() {
        String source = "class Solution:\n  def two_sum(self, nums, target):\n    return []\n";

        assertThat(text(Judgements.wrong(), Language.PYTHON, source, TerminalColors.NONE))
                .contains("✗ Wrong Answer            1 of 61 tests")
                .containsSubsequence(
                        "  Smallest  nums = [0,0]\n            target = 0\n",
                        "  Expected  [0,1]\n  Actual    []\n",
                        "  Test      negative numbers\n",
                        "  Input     nums = [-3,4,3,90]\n",
                        "  Printed   nothing found\n",
                        "     3 |     return []");
    }

    @Test
    void aStatementIsAnsweredInWordsAndASign() {
        assertThat(text(
                        Judgements.stated(Judgements.confirmed()),
                        Language.JAVA,
                        "class Solution {}",
                        TerminalColors.NONE))
                .contains("""
                        61 of 61 tests      4.1 ms    3.1 MB

                          Time complexity: about O(n). Expected: O(n).
                          ✓ You said O(n log n): confirmed.
                            It fits the measurements, and so does O(n).
                          Space complexity, including input and answer: at most O(n). Expected: O(n).

                          Two Sum in Java\
                        """);
        assertThat(text(
                        Judgements.stated(Judgements.refuted()),
                        Language.JAVA,
                        "class Solution {}",
                        TerminalColors.NONE))
                .contains("  ✗ You said O(n^2): refuted.\n", "    The measurements look more like O(n).\n");
        assertThat(text(
                        Judgements.stated(Judgements.notClear()),
                        Language.JAVA,
                        "class Solution {}",
                        TerminalColors.NONE))
                .contains("  ? You said O(log n): not clear.\n");
    }

    @Test
    void aStatementAboutAWrongAnswerIsNotCompared() {
        Submission submission = Submission.of(new Slug("two-sum"), Language.JAVA, "class Solution {}")
                .withStatedTime(Optional.of(ComplexityClass.LINEAR));

        assertThat(JudgementFormatter.lines(
                        Judgements.compileError(), Judgements.twoSum(), submission, TerminalColors.NONE))
                .anyMatch(line -> line.startsWith("  You said O(n). Onsite checks this when"));
    }

    @Test
    void aCompileErrorPointsAtTheColumn() {
        assertThat(text(
                        Judgements.compileError(),
                        Language.JAVA,
                        "class Solution {\n    int x = \"a\";\n}\n",
                        TerminalColors.NONE))
                .startsWith("✗ Compile Error\n")
                .containsSubsequence(
                        "  Solution.java:2  incompatible types: String cannot be converted to int\n",
                        "     2 |     int x = \"a\";\n",
                        "       |             ^");
    }

    @Test
    void codeThatCompilesButDoesNotFitIsToldSo() {
        assertThat(text(
                        Judgements.wrongSignature(),
                        Language.PYTHON,
                        "def find(nums, target):\n    return [0, 1]\n",
                        TerminalColors.NONE))
                .startsWith("""
                        ✗ Wrong Signature

                          Your code compiles, but it doesn't fit this problem: rename find to two_sum

                          Two Sum in\
                        """);
    }

    @Test
    void noLineIsWiderThanTheTerminalAndNoSourceMovesTheCursor() {
        String source = "\n\nreturn '" + "\u001b[31m" + "x".repeat(300) + "'\n";

        assertThat(text(Judgements.wrong(), Language.PYTHON, source, TerminalColors.NONE))
                .doesNotContain("\u001b")
                .satisfies(text -> assertThat(text.lines()).allMatch(line -> line.length() <= Terminal.WIDTH));
    }

    @Test
    void colorsComeOnlyWithPaint() {
        assertThat(text(Judgements.accepted(), Language.JAVA, "x", TerminalColors.ANSI))
                .startsWith("\u001b[1;32m✓ Accepted\u001b[0m");
    }

    @Test
    void timesAndSizesAreWrittenAsPeopleReadThem() {
        assertThat(TerminalWriter.duration(Duration.ofNanos(412_000))).isEqualTo("0.4 ms");
        assertThat(TerminalWriter.duration(Duration.ofMillis(12))).isEqualTo("12 ms");
        assertThat(TerminalWriter.duration(Duration.ofMillis(1_243))).isEqualTo("1.24 s");
        assertThat(JudgementFormatter.bytes(820_000)).isEqualTo("820 KB");
        assertThat(JudgementFormatter.bytes(3_100_000)).isEqualTo("3.1 MB");
    }
}
