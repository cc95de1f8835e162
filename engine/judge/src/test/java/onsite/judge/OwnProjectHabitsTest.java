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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA | package java;
            JAVA | package 0704-binary.search;
            JAVA | package javax.swing;
            GO   | package 0704-binary-search
            GO   | package go
            """)
    void anyPackageLineWorks(Language language, String line) {
        Fixture.assumeInstalled(language);
        String code = language == Language.JAVA
                ? "class Solution { boolean isPowerOfTwo(int n) { return n > 0 && (n & n - 1) == 0; } }"
                : "func isPowerOfTwo(n int) bool { return n > 0 && n&(n-1) == 0 }";

        assertThat(NodeTest.said(NodeTest.samples("power-of-two", language, line + "\n" + code)))
                .startsWith("ACCEPTED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PYTHON | 'def _isPowerOfTwo(n): return False\ndef isPowerOfTwo(n): return n > 0 and n & (n - 1) == 0'
            PYTHON | 'class Solution:\n def _isPowerOfTwo(s, n): return False\n def isPowerOfTwo(s, n): return n > 0 and n & (n - 1) == 0'
            GO     | 'func is_power_of_two(n int) bool { return false }\nfunc IsPowerOfTwo(n int) bool { return n > 0 && n&(n-1) == 0 }'
            CPP    | bool _isPowerOfTwo(int n) { return false; } bool isPowerOfTwo(int n) { return n > 0 && !(n & (n - 1)); }
            """)
    void aHelperWithAlmostTheWantedNameIsNotCalled(Language language, String source) {
        Fixture.assumeInstalled(language);

        assertThat(NodeTest.said(NodeTest.samples("power-of-two", language, source)))
                .startsWith("ACCEPTED");
    }

    @Test
    void anOverloadForACharIsOnlyAHelper() {
        String source = """
                class Solution {
                    boolean isPalindrome(char c) { return false; }
                    boolean isPalindrome(char[] text) {
                        String s = new String(text).toLowerCase().replaceAll("[^a-z0-9]", "");
                        return new StringBuilder(s).reverse().toString().equals(s);
                    }
                }
                """;

        assertThat(NodeTest.said(NodeTest.samples("valid-palindrome", Language.JAVA, source)))
                .startsWith("ACCEPTED");
    }
}
