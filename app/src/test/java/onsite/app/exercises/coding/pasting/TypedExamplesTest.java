package onsite.app.exercises.coding.pasting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.app.platform.html.Form;
import onsite.catalog.PastedPackage;
import onsite.exercise.AnswerCheckerType;
import onsite.exercise.Example;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedExamplesTest {
    private static Form form(String signature, String examples) {
        return new Form(Map.of(TypedExamples.SIGNATURE, signature, TypedExamples.EXAMPLES, examples));
    }

    private static Problem read(Form form) {
        Optional<PastedPackage> made = TypedExamples.read("A question", form);
        assertThat(form.complaint(TypedExamples.SIGNATURE) + form.complaint(TypedExamples.EXAMPLES))
                .isEmpty();
        return made.orElseThrow().read(new Slug("pasted-a")).problem().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "find(words: string[], k: int) -> boolean",
                "class Solution:\n    def find(self, words: List[str], k: int) -> bool:\n        ",
                "class Solution {\n    public boolean find(String[] words, int k) {\n\n    }\n}"
            })
    void starterCodeGivesTheSignature(String typed) {
        Problem problem = read(form(
                typed, "Example 1:\n\nInput: words = [\"a\",\n \"b]\"], k = 2\nOutput: true\nExplanation: Why not?"));

        assertThat(TypedSignature.show(problem.signature())).isEqualTo("find(words: string[], k: int) -> boolean");
        assertThat(problem.examples()).containsExactly(new Example("[[\"a\",\"b]\"],2]", "true", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        import java.util.*;
        /** class Node { Node(int x) {} } */
        public class Finder {
            static final List<String> SEEN = new ArrayList<>(List.of("f(int x) {"));
            static class Pair { Pair(int a) {} int sum() { return 0; } }
            public static boolean same(String[] a, int b) { return a.length == b; }
            @SuppressWarnings("all")
            public static boolean find(final String words[],
                    int k) throws Exception {
                if (k > 0) { return same(words, k); } // }
                return false;
            }
            static void show(int[] values) { System.out.println(values); }
            public static void main(String[] args) { find(args, 1); }
        }
        """, """
        ```python
        from typing import List
        class Heap:
            def __init__(self, size: int): ...
            def pop(self) -> int: ...
        # def old(a: int) -> int:
        def find(
            words: List[str],  # the words (any)
            k: int = 2,
        ) -> bool:
            \"""def example(x: int)\"""
            def inner(i): return i
            print(words)
        def main():
            print(find([], 1))
        if __name__ == "__main__":
            main()
        ```
        """})
    void mainHelpersCommentsAndBodiesAreIgnored(String starter) {
        starterCodeGivesTheSignature(starter);
    }

    @Test
    void namesInAnyCaseBecomeOursAndStillMatchTheirArguments() {
        Problem problem =
                read(form("def max_gap(min_len: int, K: int) -> int:", "Input: K = 2, min_len = 1\nOutput: 3"));

        assertThat(TypedSignature.show(problem.signature())).isEqualTo("maxGap(minLen: int, k: int) -> int");
        assertThat(problem.examples()).containsExactly(new Example("[1,2]", "3", ""));
    }

    @Test
    void twoFunctionsThatBothFitAreNeverGuessedBetween() {
        Form form = form("def low(a: int) -> int: pass\ndef high(a: int) -> int: pass", "Input: 1\nOutput: 1");

        assertThat(TypedExamples.read("A question", form)).isEmpty();
        assertThat(form.complaint(TypedExamples.SIGNATURE)).contains("low and high");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            int count(char[][] grid)           | [['x','.'],['.','x']] | 2           | [["x.",".x"]] | 2
            char[] twice(char c)               | 'a'                   | {'a', 'a'}  | ["a"]         | "aa"
            void fill(char[][] grid)           | [["x","."]]           | [["x","x"]] | [[["x","."]]] | [["x","x"]]
            char first(List<Character> values) | ['a','b']             | 'a'         | [["a","b"]]   | "a"
            """)
    void charactersAreReadAndSurviveAnEdit(String signature, String input, String output, String test, String answer) {
        Problem problem = read(form(signature, "Input: " + input + "\nOutput: " + output));

        assertThat(problem.examples()).containsExactly(new Example(test, answer, ""));
        assertThat(read(TypedExamples.form("A question", Optional.of(problem))).version())
                .isEqualTo(problem.version());
    }

    @Test
    void anEmailLosesItsGreetingAndSignatureAndKeepsItsCode() {
        String email = """
                Dear Kim,

                > Fix this, where 2*n*m is **small** and `a_b` is *any* number:
                >
                > def twice(n):
                >     if n:
                >
                >         return n
                >
                > twice(2) -> 4

                Kind regards,
                Alex Doe
                Recruiter | Initech
                """;
        var values = new HashMap<>(TypedExamples.form(email, Optional.empty()).values());
        values.put(TypedExamples.SIGNATURE, "def twice(n: int) -> int:");

        Problem problem = TypedExamples.read(email, new Form(values))
                .flatMap(made -> made.read(new Slug("pasted-a")).problem())
                .orElseThrow();

        assertThat(problem.name()).isEqualTo("twice");
        assertThat(problem.examples()).containsExactly(new Example("[2]", "4", ""));
        assertThat(problem.statement())
                .contains("```\ndef twice(n):\n    if n:\n\n        return n\n```", "2\\*n\\*m is **small** and `a_b`")
                .doesNotContain("Kim", "Alex", "Initech");
        assertThat(PastedStatement.of("Hi all!\n\n# [1. Two Sum](https://example.com)\nText.")
                        .title())
                .contains("1. Two Sum");
    }

    @Test
    void noQuestionBreaksItsStatement() {
        var random = new Random(3);
        List<String> parts =
                List.of("```", "```example", "~~~", "`", "\n", "\n", "  ", "> ", "**", "a", "{", "Best,", "<p>", "$1");
        for (int i = 0; i < 200; i++) {
            String question = random.ints(1 + random.nextInt(14), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining("", "", "x"));

            assertThat(TypedExamples.read(question, form("f(a: int) -> int", "Input: 1\nOutput: 1")))
                    .as(question)
                    .isPresent();
        }
    }

    @Test
    void aClassTakesAListOfCallsAndCanBeEditedAgain() {
        Problem problem = read(form("""
                class Counter:
                    def __init__(self, start: int):
                    def add(self, n: int) -> None:
                    def get(self) -> int:\
                """, """
                Input
                ["Counter","add","get"]
                [[1],[2],[]]
                Output
                [null,null,3]\
                """));

        Form again = TypedExamples.form("A question", Optional.of(problem));

        assertThat(again.value(TypedExamples.EXAMPLES)).isEqualTo("Counter(1)\nadd(2)\nget() = 3");
        assertThat(read(again).version()).isEqualTo(problem.version());
    }

    @Test
    void aFunctionWithoutAResultChangesItsFirstArgumentAndDoublesHaveATolerance() {
        assertThat(read(form("public void flip(int[] nums)", "Input: nums = [1,2]\nOutput: [2,1]"))
                        .examples()
                        .getFirst()
                        .answer())
                .isEqualTo("[2,1]");
        assertThat(read(form("half(n: int) -> double", "Input: n = 1\nOutput: 0.50000"))
                        .checker())
                .isInstanceOf(AnswerCheckerType.Tolerance.class);
    }

    @Test
    void anyTextGetsAProblemOrAComplaint() {
        var random = new Random(2);
        List<String> parts = List.of(
                "f(", "a: int", ")", " -> ", "int", "[", "]", "\n", ",", "Input:", "Output:", "1", "\"", "def ",
                "class C", "a = ", ":");
        Supplier<String> noise = () -> random.ints(random.nextInt(12), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
        for (int i = 0; i < 1_000; i++) {
            Form form = i % 2 == 0
                    ? form(noise.get(), "Input: 1\nOutput: 1")
                    : form("f(a: int) -> int", "Input:" + noise.get() + "Output:" + noise.get());

            assertThat(TypedExamples.read("A question", form).isPresent())
                    .as(form.values().toString())
                    .isNotEqualTo(form.hasComplaints());
        }
    }
}
