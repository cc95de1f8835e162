package onsite.app.exercises.coding.pasting;

import static org.assertj.core.api.Assertions.assertThat;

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
