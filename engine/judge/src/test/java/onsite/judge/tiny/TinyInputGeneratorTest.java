package onsite.judge.tiny;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import onsite.judge.tiny.TinyInputGenerator.TinyInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TinyInputGeneratorTest {
    private static final String NUMBERS = "[[9,0,4,7,2,8,30,5,6]]";

    private static List<TinyInput> of(Signature signature, String... seen) throws IOException {
        var inputs = new TinyInputGenerator(signature);
        for (String input : seen) {
            inputs.see(input, true);
        }
        return inputs.more(1);
    }

    private static List<TinyInput> of(String parameters, String... seen) throws IOException {
        var method = Method.parse("f(" + parameters + ") -> int");
        return of(new Signature.Function(method, new Signature.Answer.Returned()), seen);
    }

    private static List<String> texts(List<TinyInput> inputs) {
        return inputs.stream().map(TinyInput::text).toList();
    }

    @Test
    void choicesThatDependOnEachOtherAreAllMadeOnce() {
        List<String> all = GeneratorChoiceSource.explore(
                choices -> {
                    int first = choices.below(3);
                    return first + "" + choices.below(first + 1);
                },
                100,
                20,
                1);

        assertThat(all).containsExactly("00", "10", "11", "20", "21", "22");
    }

    @Test
    void everySequenceOfThreeValuesUpToLengthFiveIsListedOnce() throws IOException {
        List<String> texts = texts(of("nums: int[]", NUMBERS));

        assertThat(texts).doesNotHaveDuplicates().isEqualTo(texts(of("nums: int[]", NUMBERS)));
        assertThat(texts)
                .filteredOn(text -> text.matches("\\[\\[[012](,[012]){0,4}]]"))
                .hasSize(3 + 9 + 27 + 81 + 243);
    }

    @Test
    void everyShapeOfATreeIsListedAsASearchTree() throws IOException {
        List<String> texts = texts(of("root: TreeNode", NUMBERS));

        assertThat(texts)
                .contains(
                        "[[1,0,2]]", "[[0,null,1,null,2]]", "[[0,null,2,1]]", "[[2,0,null,null,1]]", "[[2,1,null,0]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    n: int | [40] [-7] | [-3]
                    nums: int[] | [[-90,5,3,1,80]] | [[80,-90,80]]
                    s: string, t: string | ["abab","ba"] ["a","abb"] | ["bb","aab"]
                    grid: string[] | [["#..","..#","..."]] [["#."]] | [["#.",".#"]]
                    head: ListNode | [{"values":[1,0,1],"cycle":0}] | [{"values":[1,0,0],"cycle":2}]
                    n: int, edges: int[][] | [9,[[0,8],[4,2],[3,1]]] | [3,[[2,1],[0,2]]]
                    intervals: int[][] | [[[0,9],[3,4],[5,6]]] | [[[1,2],[0,1]]]
                    node: GraphNode | [[[1],[0,2],[1,3],[2]]] | [[[1,2],[0,2],[0,1]]]
                    head: RandomNode | [[[1,null],[0,0],[1,1]]] | [[[0,1],[1,1]]]
                    """)
    void eachTypeIsListed(String parameters, String seen, String expected) throws IOException {
        assertThat(texts(of(parameters, seen.split(" ")))).contains(expected);
    }

    @Test
    void nothingIsLongerThanTheRandomTestsBecauseAnswersMayGrowExponentially() throws IOException {
        assertThat(of("nums: int[]", "[[9,0,4]]", "[[1,7]]"))
                .filteredOn(input -> input.size() != TinyInputGenerator.EDITED)
                .allMatch(input -> input.value().get(0).size() <= 3);
    }

    @Test
    void fractionsAreLeftToThePackage() throws IOException {
        assertThat(of("rates: double[]", "[[1.5,2.0]]")).isEmpty();
    }

    @Test
    void everyShortSequenceOfCallsEndsWithAQuery() throws IOException {
        var stack = new Signature.ClassOf(
                "Stack",
                List.of(),
                List.of(Method.parse("push(value: int)"), Method.parse("pop() -> int")),
                Optional.empty());

        List<TinyInput> inputs = of(stack, "[[],[\"push\",1],[\"push\",0],[\"pop\"]]");

        assertThat(texts(inputs)).contains("[[],[\"push\",0],[\"pop\"],[\"push\",1],[\"pop\"]]");
        assertThat(inputs)
                .filteredOn(input -> input.size() > 0)
                .allMatch(input -> input.text().endsWith("[\"pop\"]]"));
    }

    @Test
    void aRareAnswerAndItsNearMissesAreKept() throws IOException {
        List<TinyInput> inputs = of("nums: int[]", NUMBERS);
        List<String> answers = texts(inputs).stream()
                .map(text -> "" + text.equals("[[2,0,1,1]]"))
                .toList();

        List<Integer> kept = TinyTestSelector.of(inputs, answers, 100);

        assertThat(kept).hasSize(100).doesNotHaveDuplicates();
        assertThat(kept.stream().map(i -> inputs.get(i).text()))
                .contains("[[2,0,1,1]]", "[[2,0,0,1,1]]", "[[2,0,1,2,1]]", "[[1,2,0,1,1]]");
        assertThat(kept.stream().map(i -> inputs.get(i).size()))
                .containsAll(IntStream.rangeClosed(0, 9).boxed().toList());
    }
}
