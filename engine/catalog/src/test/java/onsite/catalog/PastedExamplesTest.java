package onsite.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import onsite.exercise.Example;
import onsite.exercise.Signature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastedExamplesTest {
    private static final String PICK = "pick(nums: int[], word: string) -> int";

    private static List<Example> read(String call, String question) {
        var signature = new Signature.Function(Signature.Method.parse(call), new Signature.Answer.Returned());
        List<Example> examples = new ArrayList<>();
        for (PastedExamples.Labeled each : PastedExamples.all(question)) {
            try {
                examples.add(PastedExamples.read(each, signature));
                assertThat(PastedExamples.labeled(each.toString())).containsExactly(each);
            } catch (InputNotationException _) {
                // A refused example is missing from the result.
            }
        }
        return examples;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "**Input:** nums = [1,-2], word = \"a\"\n**Output:** 4\n**Explanation:** Why not?",
                "- **Input**: `nums = [1,-2]`, `word = 'a'`\n- **Output**: `4`\n- Note",
                "### Sample Input 1\n```text\nnums = \\[1,-2\\]\nword = “a”\n```\n### Sample Output 1\n```\n4\n```",
                "> > Input:\u00a0int[] nums = new int[] {1, −2}; String word = \"a\";\n> > Expected output: 4 (1 + 3)",
                "[10:32 AM] Kim: input: nums[] = {1,-2,} and word = ‘a’\n[10:33 AM] Kim: output: 4.\n[10:34] Al: ok",
                "Kim Lee  10:32\nInput: (1, -2), 'a'\nKim Lee  10:33\nOutput: 4L // the sum",
                "<p>Pick.</p>\n<pre><strong>Input:</strong> [1,-2], &quot;a&quot;\n<b>Output:</b> 4</pre>",
                "Input: a list of numbers\nOutput: the best of them\n\nInput: [1,-2], 'a' -> Output: 4 Explanation: x",
                "Test Case 1: WORD = 'a', Nums = [1,-2]\nExpected Output: 4",
                "- For `nums = [1, -2]` and `word = 'a'`, the output should be\n`solution(nums, word) = 4`.",
                "assert pick([1, -2], 'a') == 4",
                ">>> pick([1, -2], word='a')\n4",
                "print(Solution().pick([1, -2], 'a'))  # 4",
                "* `pick(List.of(1, -2), \"a\")` should return `4`.",
                "Examples:\n\n[1,-2], 'a' => 4",
                "| word | nums | Output | Why |\n|---|---|---|---|\n| `'a'` | [1,-2] | 4 | no reason |"
            })
    void everyUsualNotationGivesTheSameTest(String question) {
        assertThat(read(PICK, question)).containsExactly(new Example("[[1,-2],\"a\"]", "4", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Input: [1], 'a'\nOutput: 10**9",
                "Input: [1], 'a'\nOutput: 2*3",
                "Input: [1], 'a'\nOutput: 1,000",
                "Input: [1], 'a'\nOutput: 1 000",
                "Input: [1 2], 'a'\nOutput: 1",
                "Input: [1], 'a'\nOutput: 4 or 5",
                "Input: [1], 'a'\nOutput: 4 (or 5)",
                "Input: [1], 'a'\nOutput:\n4\n5",
                "other([1], 'a') == 4",
                "The rule is:\n[1], 'a' -> 4"
            })
    void aDoubtfulExampleNeverBecomesATest(String question) {
        assertThat(read(PICK, question)).isEmpty();
    }

    @Test
    void aStringKeepsItsContentInAnyQuotesAndAnyWrapping() {
        var random = new Random(5);
        List<String> parts = List.of(
                "a", " ", "**", "`", "True", "None", "{", "]", "(", ",", ";", " # x", " // ", "1_0", "->", "|", "$1",
                ">");
        List<String> quotes = List.of("\"%s\"", "'%s'", "“%s”", "‘%s’");
        List<String> layouts = List.of(
                "Input: s = %s\nOutput: %s",
                "> **Input:** `%s`\n> **Output:** **%s**",
                "[9:41] Kim: f(%s) == %s",
                "Input\n```\n%s\n```\nOutput\n```\n%s\n```");
        for (int i = 0; i < 500; i++) {
            String content = random.ints(random.nextInt(6), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            String written = quotes.get(random.nextInt(quotes.size())).formatted(content);
            String question = layouts.get(random.nextInt(layouts.size())).formatted(written, written);
            String json = TextNode.valueOf(content).toString();

            assertThat(read("f(s: string) -> string", question))
                    .as(question)
                    .containsExactly(new Example("[" + json + "]", json, ""));
        }
    }
}
