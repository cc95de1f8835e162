package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class FormerNameTest {
    private static final int WAYS = 1_134_903_170;
    private static final int REMAINDER = 134_903_163;

    private static Verdict for44Steps(Language language, String source) {
        Fixture.assumeInstalled(language);
        return Fixture.judged("climbing-stairs", language, source, new TestScope.Custom(List.of("[44]")))
                .verdict();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PYTHON     | WRONG_ANSWER | def climbStairs(n): return %d  # was count_ways
            PYTHON     | ACCEPTED     | def count_ways(n): return %d
            JAVA       | ACCEPTED     | class ClimbStairs { int countWays(int n) { return %d; } }
            JAVA       | WRONG_ANSWER | class Solution { int climbStairs(int n) { return countWays(n); } int countWays(int n) { return %d; } }
            JAVA       | ACCEPTED     | class Solution { int countWays(int n) { return climbStairs(n); } int climbStairs(int n) { return %d; } }
            JAVA       | ACCEPTED     | class Solution { int countWays(int n) { return climbStairs(n, 0); } int climbStairs(int n, int at) { return %d; } }
            GO         | ACCEPTED     | func countWays(n int) int { return %d }
            GO         | WRONG_ANSWER | func climbStairs(n int) int { countWays := %d; return countWays }
            JAVASCRIPT | ACCEPTED     | const countWays = n => %d;
            JAVASCRIPT | WRONG_ANSWER | const climbStairs = n => %d;
            """)
    void onlyTheFormerNameMayReturnTheRemainder(Language language, Verdict forRemainder, String source) {
        assertThat(for44Steps(language, source.formatted(WAYS))).isEqualTo(Verdict.ACCEPTED);
        assertThat(for44Steps(language, source.formatted(REMAINDER))).isEqualTo(forRemainder);
    }

    @Test
    void theFormerNameAllowsNoThirdAnswer() {
        assertThat(for44Steps(Language.PYTHON, "def count_ways(n): return 7")).isEqualTo(Verdict.WRONG_ANSWER);
    }
}
