package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import onsite.catalog.InputNotation;
import onsite.catalog.InputNotationException;
import onsite.exercise.Example;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// People read and type one call with its usual parameters, whatever the tests hold. A slash is a line break.
class ShownCallTest {
    private static List<String> read(String slug, String typed) {
        Problem problem = Fixture.problem(slug);
        return InputNotation.parseInputs(
                problem.signature(), problem.examples().getFirst().input(), typed.replace(" / ", "\n"));
    }

    private static String shown(String slug, String test) {
        return InputNotation.showInput(Fixture.problem(slug).signature(), test).replace("\n", " / ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            search-rotated              | [7,9,2] / 2           | [[7,9,2],[2]]          | nums = [7,9,2] / target = 2
            find-range                  | target = 1, nums = [] | [[],[1]]               | nums = [] / target = 1
            integer-square-root         | 17                    | [[17]]                 | x = 17
            median-of-two-sorted-arrays | [1,5] / [4]           | [[[1,5],[4]],[[0,1]]]  | nums1 = [1,5] / nums2 = [4]
            merge-sorted-arrays         | [4,0] / 1 / [2] / 1   | [[4,0],1,[2]]          | nums1 = [4,0] / m = 1 / nums2 = [2] / n = 1
            coin-ways                   | 5 / [1,2]             | [[1,2],5]              | amount = 5 / coins = [1,2]
            first-bad-version           | 9 / 4                 | [9,[1],3]              | n = 9 / bad = 4
            cycle-start                 | [1,2] / -1            | [[1,2]]                | head = [1,2] / pos = -1
            linked-list-cycle           | [1,2] / 0             | [{"values":[1,2],"cycle":0}] | head = [1,2] / pos = 0
            clone-graph                 | [[2],[1]]             | [[[1],[0]]]            | adjList = [[1],[0]]
            grid-islands                | [["1","0"]]           | [["10"]]               | grid = [["1","0"]]
            task-scheduler              | ["A","B"] / 2         | ["AB",2]               | tasks = ["A","B"] / n = 2
            intersection-of-two-linked-lists | 8 / [1,8] / [8] / 1 / 0 | [[1],[],[8]]    | intersectVal = 8 / listA = [1,8] / listB = [8] / skipA = 1 / skipB = 0
            """)
    void theUsualInputBecomesATestAndIsShownAgain(String slug, String typed, String test, String shown) {
        assertThat(read(slug, typed)).containsExactly(test);
        assertThat(shown(slug, test)).isEqualTo(shown);
        assertThat(read(slug, shown)).containsExactly(test);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            search-rotated              | [7,9,2] / [2,9]                     | nums = [7,9,2] / targets = [2,9]
            integer-square-root         | values = [4]                        | x = 4
            median-of-two-sorted-arrays | [[1],[2],[3]] / [[2,0]]             | nums1 = [3] / nums2 = [1]
            first-bad-version           | n = 10, periods = [2,3], limit = 4  | n = 10 / bad = 6
            coin-ways                   | [1,2] / 5                           | amount = 5 / coins = [1,2]
            grid-islands                | grid = ["#.",".."]                  | grid = [["1","0"],["0","0"]]
            """)
    void theReleasedNotationStillWorks(String slug, String typed, String shown) {
        assertThat(shown(slug, read(slug, typed).getFirst())).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            search-rotated                   | [7,9,2]                     | expected nums and target, as in
            search-rotated                   | nums = [7], targets = 7     | expected int[] for targets
            merge-sorted-arrays              | [4,0] / 1 / [2] / 2         | n must be 1, the length of nums2
            first-bad-version                | 3 / 4                       | bad must be between 1 and n
            linked-list-cycle                | [1] / 1                     | pos must be the index of a node
            intersection-of-two-linked-lists | 8 / [1,8] / [8] / 0 / 0     | listA[skipA] must be intersectVal
            intersection-of-two-linked-lists | 8 / [1,8] / [8,2] / 1 / 0   | both lists must have the same values
            """)
    void aMistakeIsNamedInTheTermsThatWereTyped(String slug, String typed, String message) {
        assertThatThrownBy(() -> read(slug, typed)).hasMessageContaining(message);
    }

    static Stream<String> withShownCall() {
        return Fixture.problems().stream()
                .filter(each -> !each.signature().equals(each.signature().asTested()))
                .map(each -> each.slug().text());
    }

    @ParameterizedTest
    @MethodSource("withShownCall")
    @Tag("slow")
    void aDamagedExampleIsReadOrRefusedWithASentence(String slug) {
        var random = new Random(slug.hashCode());
        List<String> pieces = List.of("", "0", "-1", "7", "2147483647", "[]", "[", ",", "\"a\"", "null");
        for (Example example : Fixture.problem(slug).examples()) {
            String text = shown(slug, example.input());
            assertThat(read(slug, text)).containsExactly(example.input());
            for (int i = 0; i < 100; i++) {
                int at = random.nextInt(text.length());
                String damaged =
                        text.substring(0, at) + pieces.get(random.nextInt(pieces.size())) + text.substring(at + 1);
                try {
                    read(slug, damaged)
                            .forEach(test -> assertThat(shown(slug, test)).contains(" = "));
                } catch (InputNotationException e) {
                    assertThat(e.sentence()).as(damaged).isNotBlank();
                }
            }
        }
    }

    @Test
    void onlyTheAnswerOfOneCallLosesItsArray() {
        Signature signature = Fixture.problem("search-rotated").signature();
        assertThat(InputNotation.showAnswer(signature, "[[7,9],[9]]", "[1]")).isEqualTo("1");
        assertThat(InputNotation.showAnswer(signature, "[[7,9],[9,7]]", "[1,0]"))
                .isEqualTo("[1,0]");
        assertThat(InputNotation.showAnswer(signature.asTested(), "[[7,9],[9]]", "[1]"))
                .isEqualTo("[1]");
    }

    @Tag("slow")
    @Test
    void aFailingInputIsOneCallOnlyIfThatFailsAlone() {
        String wrongAlone = """
                class Solution:
                    def findMedianSortedArrays(self, a, b):
                        both = sorted(a + b)
                        return float(both[len(both) // 2])
                """;
        assertThat(failingInput("median-of-two-sorted-arrays", wrongAlone)).startsWith("nums1 = ");
        String remembers = """
                class Solution:
                    def search(self, nums, target):
                        if not hasattr(self, "found"):
                            self.found = nums.index(target) if target in nums else -1
                        return self.found
                """;
        assertThat(failingInput("search-rotated", remembers)).containsPattern("targets = \\[-?\\d+,-?\\d+]");
    }

    private static String failingInput(String slug, String source) {
        Judgement.Failure failure =
                Fixture.explained(slug, Language.PYTHON, source).failure().orElseThrow();
        return shown(slug, failure.smallest().orElseThrow().input());
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "int(grid[r][c]) | '0'",
                "grid[r][c] == '1' | '#'",
                "grid[r][c] not in ('0', '#') | '#'",
                "grid[r][c] == '#' | '.'",
                "grid[r][c] == '#' | '0'"
            })
    void islandsAreCountedWithEitherGridAndWithoutTypeHints(String landAndMark) {
        String source = """
                class Solution:
                    def numIslands(self, grid):
                        def sink(r, c):
                            if 0 <= r < len(grid) and 0 <= c < len(grid[0]) and %s:
                                grid[r][c] = %s
                                sink(r + 1, c), sink(r - 1, c), sink(r, c + 1), sink(r, c - 1)
                                return 1
                            return 0
                        return sum(sink(r, c) for r in range(len(grid)) for c in range(len(grid[0])))
                """.formatted((Object[]) landAndMark.split(" \\| "));
        Judgement judgement = Fixture.judged("grid-islands", Language.PYTHON, source, new TestScope.Samples());
        assertThat(judgement.verdict()).as("%s", judgement.failure()).isEqualTo(Verdict.ACCEPTED);
    }
}
