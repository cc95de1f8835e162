package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Solutions as people keep them in their own repositories.
@Tag("slow")
class OwnProjectHabitsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA   | class Other {} public class SqrtX { class Inner {} static int mySqrt(int x) { return (int) Math.sqrt(x); } }
            PYTHON | 'class Other: pass\nclass SqrtX:\n class Inner: pass\n def mySqrt(self, x): return int(x ** 0.5)'
            CPP    | struct Other {}; struct SqrtX { struct Inner {}; int mySqrt(int x) { return sqrt(x); } };
            """)
    void anAdapterCallsAClassOfAnyName(Language language, String source) {
        Fixture.assumeInstalled(language);

        Judgement judgement = Fixture.judged("integer-square-root", language, source, new TestScope.Samples());

        assertThat(judgement.verdict()).as(judgement::toString).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void anExitHookThatWritesAFileNeedsNoImport() {
        Judgement judgement = Fixture.judged("contains-duplicate", Language.JAVA, """
                class Solution {
                    static {
                        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                            try (var out = new FileWriter("time.txt")) {
                                out.write(new DecimalFormat("0").format(TimeUnit.SECONDS.toMillis(0)));
                            } catch (IOException e) {}
                        }));
                    }
                    boolean containsDuplicate(int[] nums) { return IntStream.of(nums).distinct().count() < nums.length; }
                }
                """, new TestScope.Samples());

        assertThat(judgement.verdict()).as(judgement::toString).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void onlyAnErrorInMainSaysToRemoveIt() {
        Judgement judgement = Fixture.judged("reverse-list", Language.JAVA, """
                class Solution {
                    public static void main(String[] args) {
                        if (args.length == 0) { reverseList(null).show("}"); }
                    }
                    static ListNode reverseList(ListNode head) { return haed; }
                }
                """, new TestScope.Samples());

        assertThat(judgement.diagnostics().getFirst().message())
                .contains("show")
                .endsWith("Onsite never calls main, so remove that method (lines 2 to 4).");
        assertThat(judgement.diagnostics().getLast().message()).contains("haed").doesNotContain("main");
    }

    @Test
    void aPackageThatTheJvmReservesIsNamed() {
        String source = "package java; class Solution { int[] twoSum(int[] nums, int target) { return nums; } }";

        assertThat(NodeTest.said(NodeTest.samples("two-sum", Language.JAVA, source)))
                .startsWith("COMPILE_ERROR")
                .contains("remove the package line");
    }
}
