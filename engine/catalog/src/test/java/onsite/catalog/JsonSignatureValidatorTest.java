package onsite.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Answer;
import onsite.exercise.Signature.Method;
import onsite.exercise.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonSignatureValidatorTest {
    private static JsonNode json(String text) {
        return LimitedJsonParser.read(text).orElseThrow(() -> new AssertionError(text + " is no JSON"));
    }

    private static Optional<String> mismatch(String type, String value) {
        return JsonSignatureValidator.mismatch(Type.parse(type), json(value));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "int        | 0",
                "int        | -2147483648",
                "int        | 2147483647",
                "long       | 9223372036854775807",
                "long       | -9223372036854775808",
                "double     | 1",
                "double     | 1.5e300",
                "double     | 123456789012345678901234567890",
                "boolean    | false",
                "string     | \"\"",
                "string     | \"\\ud83d\\ude00\"",
                "int[]      | []",
                "int[][]    | [[],[1]]",
                "list<list<string>> | [[\"a\"],[]]",
                "ListNode   | []",
                "ListNode   | [1,2]",
                "ListNode   | {\"values\":[1],\"cycle\":0}",
                "ListNode[] | [[],[1]]",
                "TreeNode   | []",
                "TreeNode   | [3,9,20,null,7]",
                "TreeNode   | [1,null,2,null,3]",
                "RandomNode | []",
                "RandomNode | [[7,null],[4,0],[4,1]]",
                "GraphNode  | []",
                "GraphNode  | [[]]",
                "GraphNode  | [[0,1],[]]",
                "void       | null",
            })
    void valueOfTheTypeFits(String type, String value) {
        assertThat(mismatch(type, value)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "int      | 2147483648          | 2147483648 doesn't fit in an int",
                "int      | -2147483649         | doesn't fit in an int",
                "int      | 99999999999999999999999999999 | doesn't fit in an int",
                "int      | 1.0                 | 1.0 is not of type int: write a whole number like 42",
                "int      | 1e999999            | is not of type int",
                "int      | \"1\"               | \"1\" is not of type int",
                "int      | true                | true is not of type int",
                "int      | null                | null is not of type int",
                "long     | 9223372036854775808 | doesn't fit in a long",
                "long     | 1e3                 | is not of type long",
                "double   | 1e400               | doesn't fit in a double",
                "double   | \"NaN\"             | is not of type double",
                "boolean  | 1                   | 1 is not of type boolean: write true or false",
                "string   | 7                   | 7 is not of type string",
                "string   | \"a\\ud800\"        | lone surrogate",
                "int[]    | {}                  | an object is not of type int[]: write a list like [1,2,3]",
                "int[]    | 7                   | 7 is not of type int[]",
                "int[][]  | [[1],[2,null]]      | null at [1][1] is not of type int",
                "int[][]  | [1]                 | 1 at [0] is not of type int[]",
                "ListNode | null                | null is not of type ListNode",
                "ListNode | [1,null]            | null at [1] is not of type int",
                "ListNode | {\"values\":[1]}    | is not a list with a cycle",
                "ListNode | {\"values\":[1],\"cycle\":1}  | 1 is not where a cycle can lead to in a list of 1",
                "ListNode | {\"values\":[1],\"cycle\":-1} | -1 is not where",
                "ListNode | {\"values\":[],\"cycle\":0}   | 0 is not where",
                "ListNode | {\"values\":[1],\"cycle\":0,\"x\":1} | is not a list with a cycle",
                "ListNode | {\"values\":[1],\"cycle\":99999999999} | is not where",
                "TreeNode | null                | null is not of type TreeNode",
                "TreeNode | [null]              | null at [0] ends the tree",
                "TreeNode | [1,2,null]          | null at [2] ends the tree",
                "TreeNode | [null,1]            | 1 at [1] has no parent",
                "TreeNode | [1,null,null,2]     | 2 at [3] has no parent",
                "TreeNode | [1,\"a\"]           | \"a\" at [1] is not of type int",
                "GraphNode | [[1]]              | 1 at [0][0] is not a node in a graph with nodes 0 to 0",
                "GraphNode | [[-1]]             | -1 at [0][0] is not a node",
                "GraphNode | [[],[0]]           | has a node 1 that can't be reached",
                "GraphNode | [0]                | 0 at [0] is not of type int[]",
                "RandomNode | [7]               | 7 at [0] is not a node",
                "RandomNode | [[7,1]]           | 1 at [0][1] is not the index of a node: write null or an index from 0 to 0",
                "RandomNode | [[7,0],[null,0]]  | null at [1][0] is not of type int",
                "void     | 0                   | write null",
            })
    void valueOfAnotherTypeIsExplained(String type, String value, String sentence) {
        assertThat(mismatch(type, value)).hasValueSatisfying(s -> assertThat(s).contains(sentence));
    }

    @Test
    void numbersReadAsBigDecimalsAreJudgedAlike() throws Exception {
        JsonMapper mapper = JsonMapper.builder()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .enable(DeserializationFeature.USE_BIG_INTEGER_FOR_INTS)
                .build();
        JsonNode gigantic = mapper.readTree("1e999999999");
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.INT, gigantic)).isPresent();
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.LONG, gigantic)).isPresent();
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.DOUBLE, gigantic))
                .isPresent();
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.DOUBLE, mapper.readTree("1e-999999999")))
                .isEmpty();
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.INT, mapper.readTree("7")))
                .isEmpty();
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.INT, mapper.readTree("2147483648")))
                .isPresent();
    }

    @Test
    void valuesThatAreNoJsonAreMismatches() {
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.DOUBLE, DoubleNode.valueOf(Double.NaN)))
                .isPresent();
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.INT, MissingNode.getInstance()))
                .isPresent();
    }

    @Test
    void enormousValuesAreNamedBriefly() {
        JsonNode list = json("[" + "1,".repeat(200_000) + "1]");
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.INT, list))
                .hasValueSatisfying(s -> assertThat(s).startsWith("a list of 200001 elements"));
        JsonNode text = json("\"" + "x".repeat(1_000_000) + "\"");
        assertThat(JsonSignatureValidator.mismatch(Type.Scalar.INT, text))
                .hasValueSatisfying(s -> assertThat(s).hasSizeLessThan(200));
        assertThat(JsonSignatureValidator.mismatch(new Type.ArrayOf(Type.Scalar.INT), list))
                .isEmpty();
    }

    @Test
    void longChainOfAGraphIsFollowed() {
        var graph = new StringBuilder("[");
        for (int i = 1; i < 100_000; i++) {
            graph.append('[').append(i).append("],");
        }
        assertThat(mismatch("GraphNode", graph.append("[]]").toString())).isEmpty();
    }

    @Test
    void jsonThatRepeatsAKeyOrGoesOnIsNone() {
        assertThat(LimitedJsonParser.read("{\"values\":[1],\"cycle\":0,\"cycle\":0}"))
                .isEmpty();
        assertThat(LimitedJsonParser.read("1 2")).isEmpty();
        assertThat(LimitedJsonParser.read("")).isEmpty();
        assertThat(LimitedJsonParser.read("NaN")).isEmpty();
        assertThat(LimitedJsonParser.read("[".repeat(1_000_000))).isEmpty();
    }

    @Test
    void inputOfAFunctionIsTheListOfItsArguments() {
        Signature twoSum = new Signature.Function(
                Method.parse("twoSum(nums: int[], target: int) -> int[]"), new Answer.Returned());
        assertThat(JsonSignatureValidator.inputMismatch(twoSum, json("[[2,7],9]")))
                .isEmpty();
        assertThat(JsonSignatureValidator.inputMismatch(twoSum, json("[[2,7]]")))
                .hasValueSatisfying(s -> assertThat(s).contains("takes 2 arguments", "1 is given"));
        assertThat(JsonSignatureValidator.inputMismatch(twoSum, json("[[2,7],null]")))
                .hasValueSatisfying(s -> assertThat(s).startsWith("target: null is not of type int"));
        assertThat(JsonSignatureValidator.inputMismatch(twoSum, json("{}"))).isPresent();
        assertThat(JsonSignatureValidator.answerMismatch(twoSum, json("[[2,7],9]"), json("[0,1]")))
                .isEmpty();
        assertThat(JsonSignatureValidator.answerMismatch(twoSum, json("[[2,7],9]"), json("null")))
                .isPresent();
    }

    @Test
    void inputOfAClassIsTheListOfItsCalls() {
        Signature cache = new Signature.ClassOf(
                "LRUCache",
                Signature.parseParameters("capacity: int"),
                List.of(Method.parse("get(key: int) -> int"), Method.parse("clear()")));
        JsonNode input = json("[[2],[\"get\",1],[\"clear\"]]");
        assertThat(JsonSignatureValidator.inputMismatch(cache, input)).isEmpty();
        assertThat(CanonicalJson.input(cache, input)).isEqualTo("[[2],[\"get\",1],[\"clear\"]]");
        for (String wrong : List.of(
                "[]",
                "[2]",
                "[[]]",
                "[[2],\"get\"]",
                "[[2],[]]",
                "[[2],[7]]",
                "[[2],[\"put\",1]]",
                "[[2],[\"get\"]]",
                "[[2],[\"get\",null]]")) {
            assertThat(JsonSignatureValidator.inputMismatch(cache, json(wrong)))
                    .as(wrong)
                    .isPresent();
        }
        assertThat(JsonSignatureValidator.answerMismatch(cache, input, json("[7,null]")))
                .isEmpty();
        for (String wrong : List.of("[7]", "[7,0]", "[null,null]", "{}", "[7,null,null]")) {
            assertThat(JsonSignatureValidator.answerMismatch(cache, input, json(wrong)))
                    .as(wrong)
                    .isPresent();
        }
    }
}
