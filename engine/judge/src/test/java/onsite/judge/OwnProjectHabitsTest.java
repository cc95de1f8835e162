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
    private static final String POWER_OF_TWO = "n > 0 && (n & (n - 1)) == 0";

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA | 'public class Solution { class In {} /* } 🙂 */\n boolean isPowerOfTwo(int n) { return %s; } }\n'
            CPP  | 'class Solution { struct In {}; /* } 🙂 */\n public: bool isPowerOfTwo(int n) { return %s; } };\n'
            """)
    void theLastClassOfOneNameIsJudged(Language language, String version) {
        String wrong = version.formatted("false");
        String right = version.formatted(POWER_OF_TWO);

        assertThat(powerOfTwo(language, wrong + wrong + right)).startsWith("ACCEPTED");
        assertThat(powerOfTwo(language, right + wrong)).startsWith("WRONG_ANSWER");
        assertThat(powerOfTwo(language, right + version.formatted("nix")))
                .startsWith("COMPILE_ERROR")
                .endsWith("@4");
    }

    @Test
    void specializationsAndConditionalClassesAreNotVersions() {
        String specialized = """
                template <int N> struct Bit { static const int value = 2 * Bit<N - 1>::value; };
                template <> struct Bit<0> { static const int value = 1; };
                struct Solution;
                struct Solution { bool isPowerOfTwo(int n) { return popcount(0u + max(n, 0)) == Bit<1>::value - 1; } };
                """;
        String conditional = """
                #if 1
                struct Solution { bool isPowerOfTwo(int n) { return %s; } };
                #else
                struct Solution { bool isPowerOfTwo(int n) { return false; } };
                #endif
                """.formatted(POWER_OF_TWO);

        assertThat(powerOfTwo(Language.CPP, specialized)).startsWith("ACCEPTED");
        assertThat(powerOfTwo(Language.CPP, conditional)).startsWith("ACCEPTED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA       | 'class Solution {\n%s}' | 'boolean isPowerOfTwo%s(int n) { return %s; }\n'
            CPP        | 'struct Solution {\n%s};' | 'bool isPowerOfTwo%s(int n) { return %s; }\n'
            GO         | %s | 'func isPowerOfTwo%s(n int) bool { return %s }\n'
            JAVASCRIPT | %s | 'var isPowerOfTwo%s = function(n) { return %s; };\n'
            TYPESCRIPT | %s | 'function isPowerOfTwo%s(n: number): boolean { return %s; }\n'
            """)
    void theLastNumberedFunctionIsJudgedUnlessOneHasNoNumber(Language language, String file, String version) {
        String wrongFirst = version.formatted("1", "false") + version.formatted("_231", POWER_OF_TWO);
        String wrongLast = version.formatted("1", POWER_OF_TWO) + version.formatted("2", "false");
        String wrongWithoutNumber = version.formatted("", "false") + version.formatted("2", POWER_OF_TWO);

        assertThat(powerOfTwo(language, file.formatted(wrongFirst))).startsWith("ACCEPTED");
        assertThat(powerOfTwo(language, file.formatted(wrongLast))).startsWith("WRONG_ANSWER");
        assertThat(powerOfTwo(language, file.formatted(wrongWithoutNumber))).startsWith("WRONG_ANSWER");
    }

    @Test
    void aNumberedFunctionStillCallsItself() {
        String source = """
                class Solution:
                    def is_power_of_two_2(self, n):
                        return n == 1 or (n > 0 and n % 2 == 0 and self.is_power_of_two_2(n // 2))
                """;

        assertThat(powerOfTwo(Language.PYTHON, source)).startsWith("ACCEPTED");
    }

    @Test
    void bansApplyToTheVersionThatIsJudged() {
        String sorts = """
                class Solution {
                    int findDuplicate%s(int[] nums) {
                        Arrays.sort(nums);
                        for (int i = 1; ; i++) if (nums[i] == nums[i - 1]) return nums[i];
                    }
                }
                """;
        String onlyReads = """
                class Solution {
                    int findDuplicate(int[] values) {
                        for (int i = 1; ; i++) for (int j = 0; j < i; j++) if (values[i] == values[j]) return values[i];
                    }
                }
                """;

        assertThat(findDuplicate(sorts.formatted("") + onlyReads)).startsWith("ACCEPTED");
        assertThat(findDuplicate(onlyReads + sorts.formatted(""))).contains("the answers are right, but");
        assertThat(findDuplicate(sorts.formatted("2"))).contains("the answers are right, but");
    }

    private static String findDuplicate(String source) {
        return NodeTest.said(NodeTest.samples("find-the-duplicate-number", Language.JAVA, source));
    }

    private static String powerOfTwo(Language language, String source) {
        Fixture.assumeInstalled(language);
        return NodeTest.said(NodeTest.samples("power-of-two", language, source));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'import "practice/nodes"'                                   | nodes.ListNode
            'import (\n\t"fmt"\n\tds "example.com/me/practice/v2"\n)'   | ds.ListNode
            'import (\n\t"practice/nodes"\n)\ntype ListNode = nodes.ListNode' | ListNode
            """)
    void goNodesMayComeFromAnotherPackageOfTheProject(String header, String node) {
        Fixture.assumeInstalled(Language.GO);
        String source = """
                package lists
                %s
                func reverseList(head *%2$s) (reversed *%2$s) {
                    for ; head != nil; head = head.Next {
                        reversed = &%2$s{Val: head.Val, Next: reversed}
                    }
                    return reversed
                }
                """.formatted(header, node);

        assertThat(NodeTest.said(NodeTest.samples("reverse-list", Language.GO, source)))
                .startsWith("ACCEPTED");
    }

    @Test
    void aGoPackageThatSuppliesMoreThanNodesIsMissing() {
        Fixture.assumeInstalled(Language.GO);
        String source = """
                import "practice/nodes"
                func reverseList(head *nodes.ListNode) *nodes.ListNode { return nodes.Reverse(head) }
                """;

        assertThat(NodeTest.said(NodeTest.samples("reverse-list", Language.GO, source)))
                .contains("the library practice/nodes is missing");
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
