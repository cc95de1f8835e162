package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import onsite.catalog.InputNotation;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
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
