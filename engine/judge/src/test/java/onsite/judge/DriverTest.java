package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import onsite.catalog.InputNotation;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.language.StarterCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Problems that give a solution a type or an API.
@Tag("slow")
class DriverTest {
    private static final String NESTED = "nested-list-weight-sum";

    private static Judgement onSamples(String slug, Language language, String source) {
        Fixture.assumeInstalled(language);
        return Fixture.judged(slug, language, source, new TestScope.Samples());
    }

    static Stream<Arguments> starters() {
        return Fixture.problems().stream()
                .filter(problem -> !problem.drivers().isEmpty())
                .flatMap(problem -> Language.PROGRAMMING.stream()
                        .map(language -> Arguments.of(problem.slug().text(), language)));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("starters")
    void everyStarterRunsAndIsWrong(String slug, Language language) {
        Judgement judgement = onSamples(slug, language, StarterCode.of(Fixture.problem(slug), language));
        assertThat(judgement.verdict())
                .as("%s", judgement.failure())
                .isIn(Verdict.WRONG_ANSWER, Verdict.RUN_TIME_ERROR);
    }

    static Stream<Arguments> otherNames() {
        String java =
                "int search_insert(int[] a, int t) { int i = 0; while (i < a.length && a[i] < t) i++; return i; }";
        String cpp = "int searchInsert(vector<int>& a, int t) { return ranges::lower_bound(a, t) - a.begin(); }";
        return Stream.of(
                Arguments.of(Language.JAVA, "public class Search {\n" + java + "\n}"),
                Arguments.of(Language.CPP, cpp),
                Arguments.of(Language.GO, "func SearchInsert(a []int, t int) int { return sort.SearchInts(a, t) }"),
                Arguments.of(Language.PYTHON, "def searchInsert(a, t):\n    return bisect.bisect_left(a, t)"),
                Arguments.of(
                        Language.PYTHON,
                        "class Search:\n    def search_insert(self, a, t):\n        return bisect.bisect_left(a, t)"));
    }

    @ParameterizedTest
    @MethodSource("otherNames")
    void theFunctionMayHaveAnotherSpellingAnotherClassOrNone(Language language, String source) {
        Judgement judgement = onSamples("search-insert-position", language, source);
        assertThat(judgement.verdict())
                .as("%s %s", judgement.failure(), judgement.diagnostics())
                .isEqualTo(Verdict.ACCEPTED);
    }

    static Stream<Arguments> helpers() {
        String body = """
                if (lo > hi) { return -1; }
                int mid = (lo + hi) / 2;
                if (a[mid] == t) { return mid; }
                return a[mid] < t ? search(a, t, mid + 1, hi) : search(a, t, lo, mid - 1);
                """;
        String java = "private int search(int[] a, int t, int lo, int hi) {\n" + body + "}\n";
        String cpp = "int search(const vector<int>& a, int t, int lo, int hi) {\n" + body + "}\n";
        String script = body.replace("int mid = (lo + hi) / 2", "const mid = (lo + hi) >> 1");
        String go = """
                func search(a []int, t, lo, hi int) int {
                    if i, ok := slices.BinarySearch(a[lo:hi], t); ok {
                        return lo + i
                    }
                    return -1
                }
                """;
        String python = """
                def _search(a, t):
                    i = bisect.bisect_left(a, t)
                    return i if i < len(a) and a[i] == t else -1
                """;
        return Stream.of(
                Arguments.of(Language.JAVA, """
                        class Solution {
                            %s
                            public int search(int[] a, int t) { return search(a, t, 0, a.length - 1); }
                        }
                        """.formatted(java)),
                Arguments.of(Language.JAVA, """
                        public class Main {
                            static class Solution {
                                %s
                                int search(int[] a, int t) { return search(a, t, 0, a.length - 1); }
                            }
                        }
                        """.formatted(java)),
                Arguments.of(Language.JAVA, """
                        class Solution {
                            private long search(List<Integer> a, int t) {
                                return Math.max(-1, Collections.binarySearch(a, t));
                            }
                        }
                        """),
                Arguments.of(Language.CPP, """
                        class Solution {
                            %s
                        public:
                            int search(vector<int>& a, int t) { return search(a, t, 0, (int) a.size() - 1); }
                        };
                        """.formatted(cpp)),
                Arguments.of(Language.CPP, """
                        int search(vector<long long>& a, int t) {
                            auto at = ranges::lower_bound(a, t);
                            return at != a.end() && *at == t ? at - a.begin() : -1;
                        }
                        """),
                Arguments.of(Language.GO, go + "func Search(a []int, t int) int { return search(a, t, 0, len(a)) }"),
                Arguments.of(Language.GO, go + """
                        type Solution struct{}
                        func (s *Solution) search(a []int, t int) int { return search(a, t, 0, len(a)) }
                        """),
                Arguments.of(Language.PYTHON, python + """
                        class Solution:
                            def search(self, nums: List[int], target: int) -> int:
                                return _search(nums, target)
                        """),
                Arguments.of(Language.PYTHON, python + "def Search(a, t):\n    return _search(a, t)"),
                Arguments.of(Language.PYTHON, python + "def search(self, a, t):\n    return _search(a, t)"),
                Arguments.of(Language.JAVASCRIPT, """
                        function _search(a, t, lo, hi) { %s }
                        var search = function (a, t) { return _search(a, t, 0, a.length - 1); };
                        """.formatted(script.replace("search", "_search"))),
                Arguments.of(Language.TYPESCRIPT, """
                        function search(a: number[], t: number, lo: number, hi: number): number { %s }
                        class Solution {
                            search(a: number[], t: number): number { return search(a, t, 0, a.length - 1); }
                        }
                        """.formatted(script)));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("helpers")
    void aDriverThatRepeatsTheCallAcceptsHelpersAndOtherTypes(Language language, String source) {
        Judgement judgement = onSamples("binary-search", language, source);
        assertThat(judgement.verdict())
                .as("%s %s", judgement.failure(), judgement.diagnostics())
                .isEqualTo(Verdict.ACCEPTED);
    }

    @Tag("long")
    @Test
    void aLinearScanInAGoMethodIsStillRepeated() {
        Judgement judgement = Fixture.judged("binary-search", Language.GO, """
                type Solution struct{}
                func (s *Solution) search(a []int, t int) int { return slices.Index(a, t) }
                """);
        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(judgement.followUp().filter(Judgement.FollowUp::slow)).isPresent();
    }

    /// Any other driver checks or hides something, so no solution may be judged without it.
    @Test
    void onlyDriversThatRepeatTheCallCanBeLeftOut() {
        List<String> optional = Fixture.problems().stream()
                .filter(problem -> Language.PROGRAMMING.stream()
                        .anyMatch(language -> DriverCode.of(problem, Submission.of(problem.slug(), language, "code"))
                                .onlyRepeats()))
                .map(problem -> problem.slug().text())
                .toList();
        assertThat(optional)
                .containsExactlyInAnyOrder(
                        "binary-search",
                        "bitwise-and-of-numbers-range",
                        "count-complete-tree-nodes",
                        "factorial-trailing-zeroes",
                        "find-minimum-in-rotated-sorted-array",
                        "find-peak-element",
                        "find-smallest-letter-greater-than-target",
                        "search-a-2d-matrix",
                        "search-insert-position");
    }

    @Test
    void aCrashKeepsItsOwnLine() {
        Judgement judgement = onSamples(
                NESTED,
                Language.PYTHON,
                "class Solution:\n    def depthSum(self, items: List[NestedInteger]):\n        return items[99]");
        assertThat(judgement.failure().flatMap(Judgement.Failure::line)).contains(3);
    }

    @Test
    void compileErrorsNeverPointIntoTheDriver() {
        assertThat(onSamples(NESTED, Language.JAVA, "class Solution { int other() { return 0; } }")
                        .diagnostics())
                .singleElement()
                .satisfies(error -> {
                    assertThat(error.line()).isZero();
                    assertThat(error.message()).contains("Keep the starter code's names");
                });
        assertThat(onSamples(NESTED, Language.JAVA, "class Solution {").diagnostics())
                .extracting(Judgement.CompilerMessage::message)
                .containsExactly("a closing brace is missing");
    }

    @Test
    void aDriversRejectionIsAWrongAnswer() {
        Judgement judgement = onSamples("lowest-common-ancestor-of-a-binary-tree-iii", Language.JAVA, """
                class Node { int val; Node left, right, parent; }
                class Solution { Node lowestCommonAncestor(Node p, Node q) { return new Node(); } }
                """);
        assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(judgement.failure().orElseThrow().message()).contains("node").doesNotContain("Onsite");
    }

    @Test
    void aNestedListCanBeTypedWithoutQuotes() {
        Problem problem = Fixture.problem(NESTED);
        assertThat(InputNotation.parseInputs(
                        problem.signature(), problem.examples().getFirst().input(), "nestedList = [1, 2]"))
                .containsExactly("[\"[1,2]\"]");
    }

    @Test
    void anApiMayBeDeclaredWithAFunctionType() {
        String source = """
                function solution(isBad: (version: number) => boolean) {
                    return (n: number) => [...Array(n + 1).keys()].find((version) => version > 0 && isBad(version));
                }
                """;
        assertThat(onSamples("first-bad-version", Language.TYPESCRIPT, source).verdict())
                .isEqualTo(Verdict.ACCEPTED);
    }
}
