package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.Type;
import onsite.runner.language.Compilation;
import onsite.runner.language.Program;
import onsite.runner.language.StarterCode;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Sends values to a real process in each language, and checks what comes back.
@Tag("slow")
class WireFormatTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TYPES = """
            int long double boolean string int[] long[] double[] boolean[] string[] int[][] long[][][]
            list<int> list<long> list<double> list<boolean> list<list<string>> list<int[]> list<int>[]
            ListNode TreeNode GraphNode RandomNode ListNode[] list<TreeNode>
            """;

    private final Random random = new Random(1);

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void randomValuesOfEveryTypeComeBackUnchanged(Language language) throws Exception {
        List<Method> echoes = new ArrayList<>();
        for (String type : TYPES.strip().split("\\s+")) {
            echoes.add(Method.parse("echo%d(x: %s) -> %s".formatted(echoes.size(), type, type)));
        }
        var methods = new ArrayList<>(echoes);
        methods.addAll(List.of(Method.parse("add(a: int, b: int)"), Method.parse("sum() -> int")));
        var inputs = new ArrayList<String>();
        var expected = new ArrayList<JsonNode>();
        for (int test = 0; test < 60; test++) {
            var calls = new ArrayList<List<?>>(List.of(List.of(), List.of("add", test, 1)));
            var results = JSON.createArrayNode().addNull();
            for (int call = 0; call < 2 * test; call++) { // each method gets none, one or several
                Method echo = pick(echoes);
                Object value = value(echo.result());
                calls.add(List.of(echo.name(), value));
                results.add(JSON.readTree(JSON.writeValueAsString(value)));
            }
            calls.add(List.of("sum"));
            inputs.add(JSON.writeValueAsString(calls));
            expected.add(results.add(test - 1));
        }

        var signature = new Signature.ClassOf("Echo", List.of(), methods);
        List<String> answers = answers(language, signature, echo(language, echoes), inputs);

        assertThat(answers).hasSameSizeAs(inputs).allMatch(answer -> answer.startsWith("["));
        for (int i = 0; i < inputs.size(); i++) {
            assertThat(expected.get(i).equals(WireFormatTest::order, JSON.readTree(answers.get(i))))
                    .as("%s gave %s", inputs.get(i), answers.get(i))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void aTreeReachesEachNodeOnce(Language language) throws Exception {
        String source = switch (language) {
            case JAVA -> "class Solution { TreeNode f(TreeNode t) { t.right = t.val > 0 ? t.left : t; return t; } }";
            case PYTHON -> "def f(t):\n t.right = t.left if t.val > 0 else t\n return t";
            case GO -> "func f(t *TreeNode) *TreeNode { t.Right = t; if t.Val > 0 { t.Right = t.Left }; return t }";
            default -> throw language.notCore();
        };
        var signature = function("f(t: TreeNode) -> TreeNode", "return");

        assertThat(answers(language, signature, source, List.of("[[1,2]]", "[[0]]", "[[1,null,2]]")))
                .containsExactly(
                        "the answer isn't a tree: the node with value 2 can be reached in two ways",
                        "the answer isn't a tree: the node with value 0 can be reached in two ways",
                        "[1]");
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void aCopyIsANewListThatEndsAndLeavesTheOriginalAlone(Language language) throws Exception {
        String source = switch (language) {
            case JAVA -> """
                            class Solution { RandomNode f(RandomNode n) {
                                var c = new RandomNode(n.val);
                                if (n.val == 1) c.random = n;
                                if (n.val == 2) n.random = n;
                                if (n.val == 3) c.next = c;
                                if (n.val == 4) c.random = new RandomNode(9);
                                return c;
                            } }
                            """;
            case PYTHON -> """
                            def f(n):
                                c = RandomNode(n.val)
                                if n.val == 1: c.random = n
                                if n.val == 2: n.random = n
                                if n.val == 3: c.next = c
                                if n.val == 4: c.random = RandomNode(9)
                                return c
                            """;
            case GO -> """
                            func f(n *RandomNode) *RandomNode {
                                c := &RandomNode{Val: n.Val}
                                if n.Val == 1 { c.Random = n }
                                if n.Val == 2 { n.Random = n }
                                if n.Val == 3 { c.Next = c }
                                if n.Val == 4 { c.Random = &RandomNode{Val: 9} }
                                return c
                            }
                            """;
            default -> throw language.notCore();
        };
        var signature = function("f(n: RandomNode) -> RandomNode", "copy of n");
        var inputs =
                IntStream.rangeClosed(1, 5).mapToObj("[[[%d,null]]]"::formatted).toList();

        assertThat(answers(language, signature, source, inputs))
                .containsExactly(
                        "the answer is no copy: it contains the original node with value 1",
                        "the original was modified, but must stay unchanged",
                        "the list never ends: it comes back to the node with value 3",
                        "the random link of the node with value 4 leads out of the list",
                        "[[5,null]]");
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void aNodeIsTheTreesOwnIfTheTreeHasItsValue(Language language) throws Exception {
        String source = switch (language) {
            case JAVA -> "class Solution { TreeNode f(TreeNode t, TreeNode p) { return p == t.left ? t : p; } }";
            case PYTHON -> "def f(t, p): return t if p is t.left else p";
            case GO -> "func f(t, p *TreeNode) *TreeNode { if p == t.Left { return t }; return p }";
            default -> throw language.notCore();
        };
        var signature = function("f(t: TreeNode, p: TreeNode) -> TreeNode", "node of t");
        var inputs = Stream.of(2, 3, 4, 9)
                .map("[[1,2,3,null,null,4],[%d]]"::formatted)
                .toList();

        assertThat(answers(language, signature, source, inputs))
                .containsExactly("[1,2,3,null,null,4]", "[3,4]", "[4]", "[9]");
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void aPrefixFitsIntoItsArray(Language language) throws Exception {
        String source = switch (language) {
            case JAVA -> "class Solution { int f(int[] a) { return a[0]; } }";
            case PYTHON -> "def f(a): return a[0]";
            case GO -> "func f(a []int) int { return a[0] }";
            default -> throw language.notCore();
        };
        var inputs = Stream.of(-1, 0, 1, 2, 3).map("[[%d,7]]"::formatted).toList();

        assertThat(answers(language, function("f(a: int[]) -> int", "a[:return]"), source, inputs))
                .containsExactly(
                        "it returned -1, but a has 2 elements",
                        "[]",
                        "[1]",
                        "[2,7]",
                        "it returned 3, but a has 2 elements");
    }

    @ParameterizedTest
    @FieldSource("onsite.exercise.Language#CORE")
    void aRoundTripPassesOnMoreThanStrings(Language language) throws Exception {
        String source = switch (language) {
            case JAVA ->
                "class Solution { long[] f(long a) { return new long[] {1, a}; } long g(long[] b) { return b[1]; } }";
            case PYTHON -> "class Solution:\n def f(self, a): return [1, a]\n def g(self, b): return b[1]";
            case GO -> "func f(a int64) []int64 { return []int64{1, a} }\nfunc g(b []int64) int64 { return b[1] }";
            default -> throw language.notCore();
        };
        var signature = function("f(a: long) -> long[]", "g(b: long[]) -> long");

        assertThat(answers(language, signature, source, List.of("[0]", "[9223372036854775807]")))
                .containsExactly("0", "9223372036854775807");
    }

    /// The starter code, changed to return each argument, with `add` and `sum`.
    private static String echo(Language language, List<Method> echoes) {
        String code = StarterCode.of(new Signature.ClassOf("Echo", List.of(), echoes), language);
        return switch (language) {
            case JAVA ->
                code.replaceAll("return .*", "return x;")
                        .replace(
                                "class Echo {",
                                "class Echo { int n; void add(int a, int b) { n += a - b; } int sum() { return n; }");
            case PYTHON ->
                code.replaceAll("(-> .*\n +)pass", "$1return x")
                        + "    def add(self, a, b): self.n = a - b\n    def sum(self): return self.n";
            case GO ->
                code.replaceAll("package .*", "")
                                .replaceAll("return [^&].*", "return x")
                                .replace("struct {", "struct { n int")
                        + "func (e *Echo) Add(a int, b int) { e.n += a - b }\nfunc (e *Echo) Sum() int { return e.n }";
            default -> throw language.notCore();
        };
    }

    private Object value(Type type) {
        int size = random.nextInt(5);
        return switch (type) {
            case Type.Scalar.INT -> pick(List.of(Integer.MIN_VALUE, Integer.MAX_VALUE, 0, -1, random.nextInt()));
            case Type.Scalar.LONG -> pick(List.of(Long.MIN_VALUE, Long.MAX_VALUE, -1L, random.nextLong()));
            case Type.Scalar.DOUBLE -> pick(List.of(Double.MIN_VALUE, -Double.MAX_VALUE, 2.0, random.nextGaussian()));
            case Type.Scalar.BOOLEAN -> random.nextBoolean();
            case Type.Scalar.STRING ->
                String.join(
                        "",
                        Stream.generate(() -> pick(
                                        List.of("a", "é", "語", "😀", "\"", "\\", "\n", "\0", " ", "{\"ListNode\":[")))
                                .limit(size)
                                .toList());
            case Type.ArrayOf(Type element) -> values(element, size);
            case Type.ListOf(Type element) -> values(element, size);
            case Type.Linked.LIST_NODE ->
                size == 0 || random.nextBoolean()
                        ? values(Type.Scalar.INT, size)
                        : JSON.createObjectNode()
                                .put("cycle", random.nextInt(size))
                                .putPOJO("values", values(Type.Scalar.INT, size));
            case Type.Linked.TREE_NODE -> // each gap follows a node, so every entry has a parent
                IntStream.range(0, 2 * size)
                        .boxed()
                        .flatMap(i -> i > 0 && random.nextBoolean()
                                ? Stream.of(JSON.nullNode(), value(Type.Scalar.INT))
                                : Stream.of(value(Type.Scalar.INT)))
                        .toList();
            case Type.Linked.GRAPH_NODE -> // the ring keeps it connected
                IntStream.range(0, size)
                        .mapToObj(i -> List.of(random.nextInt(size), (i + 1) % size))
                        .toList();
            case Type.Linked.RANDOM_NODE ->
                Stream.generate(() -> Arrays.asList(
                                value(Type.Scalar.INT), random.nextBoolean() ? JSON.nullNode() : random.nextInt(size)))
                        .limit(size)
                        .toList();
            case Type.Nothing _ -> throw new IllegalArgumentException("void has no values");
        };
    }

    private List<Object> values(Type type, int count) {
        return Stream.generate(() -> value(type)).limit(count).toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Each language spells doubles in its own way.
    private static int order(JsonNode one, JsonNode other) {
        return one.isDouble() && other.isNumber()
                ? Double.compare(one.doubleValue(), other.doubleValue())
                : one.toString().compareTo(other.toString());
    }

    private static Signature function(String method, String answer) {
        return new Signature.Function(Method.parse(method), Signature.Answer.parse(answer));
    }

    /// For each input, the answer's JSON or what's wrong with its shape.
    private static List<String> answers(Language language, Signature signature, String source, List<String> inputs)
            throws Exception {
        Fixture.assumeInstalled(language);
        String head = language == Language.GO ? "package solution\n" : "";
        var submission = Submission.of(new Slug("wire"), language, head + source + "\n");
        Compilation<Program> compilation = Fixture.support(language).compile(submission, signature);
        if (!(compilation instanceof Compilation.Done<Program> done)) {
            throw new AssertionError(compilation);
        }
        try (Program program = done.program()) {
            RunLog log = new FunctionSubmissionRunner(true)
                    .run(program, Limits.DEFAULT, Limits.DEFAULT.cpuMax(), inputs, (_, _) -> true);
            assertThat(log.ending()).as("%s", log).isEqualTo(RunLog.Ending.COMPLETE);
            return log.outcomes().stream()
                    .map(outcome -> switch (outcome) {
                        case RunLog.Answered answered -> answered.json();
                        case RunLog.Malformed misshapen -> misshapen.message();
                        case RunLog.Threw threw -> threw.toString();
                    })
                    .toList();
        }
    }
}
