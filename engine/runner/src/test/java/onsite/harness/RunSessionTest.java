package onsite.harness;

import static onsite.harness.JavaSession.answers;
import static onsite.harness.JavaSession.function;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import onsite.exercise.Judgement;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sessions in this process, with real classes from the real compiler.
class RunSessionTest {
    private static final String LIST_NODE =
            "class ListNode { int val; ListNode next; ListNode() {} ListNode(int v) { val = v; } }";
    private static final String TREE_NODE =
            "class TreeNode { int val; TreeNode left, right; TreeNode() {} TreeNode(int v) { val = v; } }";
    private static final String GRAPH_NODE =
            "class GraphNode { int val; java.util.List<GraphNode> neighbors = new java.util.ArrayList<>(); GraphNode() {} }";

    private static final String RANDOM_NODE =
            "class RandomNode { int val; RandomNode next, random; RandomNode() {} RandomNode(int v) { val = v; } }";

    /// Functions whose answer takes more than one call, or has to be a copy.
    @Nested
    class RoundTripsAndCopies {
        @Test
        void theSecondMethodOfARoundTripOnlyGetsTheResultOfTheFirst() throws IOException {
            String signature = "function\ndecode(text: string) -> list<string>\nencode(words: list<string>) -> string";
            String source = """
                    class Codec {
                        static String kept = "nothing";
                        String encode(java.util.List<String> words) {
                            kept = "everything";
                            return String.join(",", words);
                        }
                        java.util.List<String> decode(String text) { return java.util.List.of(text, kept); }
                    }
                    """;

            assertThat(answers(signature, Map.of("Codec.java", source), "[[\"a\",\"b\"]]"))
                    .containsExactly("ok [\"a,b\",\"nothing\"]");
        }

        @Test
        void aCopyHasItsOwnNodesAndLeavesTheOriginalAlone() throws IOException {
            String signature = "function\ncopy of x\nf(x: RandomNode) -> RandomNode";
            String copying = "if (x == null) return null; var copy = new RandomNode(x.val); ";
            Map<String, String> answers = Map.of(
                    "return x;",
                    "wrong the answer is no copy: it contains the original node with value 7",
                    copying + "copy.random = x.random; return copy;",
                    "wrong the answer is no copy: it contains the original node with value 7",
                    copying + "x.val++; copy.random = copy; return copy;",
                    "wrong the original was modified, but must stay unchanged",
                    copying + "copy.random = copy; return copy;",
                    "ok [[7,0]]");
            for (var each : answers.entrySet()) {
                String source = "class Solution { RandomNode f(RandomNode x) { " + each.getKey() + "} }";
                assertThat(answers(signature, Map.of("RandomNode.java", RANDOM_NODE, "S.java", source), "[[[7,0]]]"))
                        .containsExactly(each.getValue());
            }
        }
    }

    /// Tests that are weighed and not answered.
    @Nested
    class Weights {
        private static final Pattern WEIGHT = Pattern.compile("ok \\[(\\d+),(\\d+),(\\d+)]");

        private static HeapMeter.Usage weight(String answer) {
            Matcher matcher = WEIGHT.matcher(answer);
            assertThat(matcher.matches()).as(answer).isTrue();
            return new HeapMeter.Usage(
                    Long.parseLong(matcher.group(1)),
                    Long.parseLong(matcher.group(2)),
                    Long.parseLong(matcher.group(3)));
        }

        @Test
        void whatIsAllocatedIsCountedToTheByte() throws IOException {
            String source = "class Solution { int f(int n) { return new int[n].length; } }";
            List<String> answers = function("f(n: int) -> int", source, "heap 0 [1]", "heap 0 [1000000]", "[3]");

            assertThat(answers.getLast()).isEqualTo("ok 3");
            HeapMeter.Usage usage = weight(answers.get(1));
            assertThat(usage.allocated()).isBetween(4_000_016L, 4_100_000L);
            assertThat(usage.live()).isZero();
        }

        @Test
        @Tag("slow")
        void whatIsGivenBackIsNotLive() throws IOException {
            String source = """
                    class Solution {
                        int f(int n) {
                            int[] kept = new int[n];
                            int sum = 0;
                            for (int i = 0; i < 200; i++) {
                                int[] given = new int[n / 10];
                                java.util.Arrays.setAll(given, j -> j);
                                sum += given[n / 20];
                            }
                            return sum + kept[n / 2];
                        }
                    }
                    """;
            HeapMeter.Usage usage = weight(
                    function("f(n: int) -> int", source, "heap 3 [2000000]").getFirst());

            assertThat(usage.allocated()).isGreaterThan(160_000_000);
            assertThat(usage.live()).isLessThan(40_000_000);
        }

        @Test
        void whatAClassKeepsIsWeighedWithItsCalls() throws IOException {
            String source = """
                    class Box {
                        private final int[] kept;
                        Box(int n) { kept = new int[n]; }
                        int get(int i) { return kept[i]; }
                    }
                    """;
            List<String> answers = answers(
                    "class\nBox\nn: int\n1\nget(i: int) -> int",
                    Map.of("Box.java", source),
                    "heap 0 [[1000000],[\"get\",5]]");

            assertThat(weight(answers.getFirst()).allocated()).isGreaterThan(4_000_000);
        }

        @Test
        void whatIsThrownIsNoWeight() throws IOException {
            String source = "class Solution { int f(int n) { return 1 / n; } }";

            assertThat(function("f(n: int) -> int", source, "heap 0 [0]").getFirst())
                    .startsWith("error ")
                    .contains("ArithmeticException");
        }
    }

    @Nested
    class Answers {
        @Test
        void everyTypeOfAFunctionSurvivesTheWay() throws IOException {
            String source = """
                    class Solution {
                        String f(int a, long b, double c, boolean d, String e, int[][] g, java.util.List<String> h) {
                            return a + "|" + b + "|" + c + "|" + d + "|" + e + "|" + g[1][0] + "|" + h;
                        }
                    }
                    """;
            assertThat(function(
                            "f(a: int, b: long, c: double, d: boolean, e: string, g: int[][], h: list<string>) -> string",
                            source,
                            "[-1,5000000000,2.5,true,\"x\\n\",[[],[7]],[\"p\",\"q\"]]"))
                    .containsExactly("ok \"-1|5000000000|2.5|true|x\\n|7|[p, q]\"");
        }

        @Test
        void eachTestMeetsAFreshObject() throws IOException {
            assertThat(function("f() -> int", "class Solution { int n; int f() { return ++n; } }", "[]", "[]"))
                    .containsExactly("ok 1", "ok 1");
        }

        @Test
        void answerInAnArgumentIsReadAfterTheCall() throws IOException {
            Map<String, String> reverses = Map.of(
                    "Solution.java", "class Solution { void f(int[] a) { int t = a[0]; a[0] = a[1]; a[1] = t; } }");
            assertThat(answers("function\na\nf(a: int[])", reverses, "[[1,2]]")).containsExactly("ok [2,1]");
        }

        @Test
        void prefixIsCutToWhatWasReturned() throws IOException {
            Map<String, String> files =
                    Map.of("Solution.java", "class Solution { int f(int[] a, int k) { return k; } }");
            assertThat(answers(
                            "function\na[:return]\nf(a: int[], k: int) -> int",
                            files,
                            "[[1,2,3],2]",
                            "[[1],2]",
                            "[[1],-1]"))
                    .containsExactly(
                            "ok [1,2]",
                            "wrong it returned 2, but a has 1 elements",
                            "wrong it returned -1, but a has 1 elements");
        }

        @Test
        void classLivesThroughItsCalls() throws IOException {
            Map<String, String> files = Map.of(
                    "Counter.java",
                    "class Counter { int n; Counter(int s) { n = s; } void add(int d) { n += d; } int get() { return n; } }");
            assertThat(answers(
                            "class\nCounter\nstart: int\n2\nadd(d: int)\nget() -> int",
                            files,
                            "[[5],[\"add\",2],[\"get\"]]"))
                    .containsExactly("ok [null,7]");
        }

        @Test
        void nullAnswerIsNull() throws IOException {
            assertThat(function("f() -> int[]", "class Solution { int[] f() { return null; } }", "[]"))
                    .containsExactly("ok null");
        }
    }

    @Nested
    class Nodes {
        private List<String> linked(String type, String node, String body, String... tests) throws IOException {
            return answers(
                    "function\nreturn\nf(x: " + type + ") -> " + type,
                    Map.of(
                            type + ".java",
                            node,
                            "Solution.java",
                            "class Solution { " + type + " f(" + type + " x) {" + body + "} }"),
                    tests);
        }

        @Test
        void listsComeBackAsTheyWent() throws IOException {
            assertThat(linked(
                            "ListNode",
                            LIST_NODE,
                            "return x;",
                            "[[]]",
                            "[[1,2]]",
                            "[{\"values\":[1,2,3],\"cycle\":1}]"))
                    .containsExactly("ok []", "ok [1,2]", "ok {\"values\":[1,2,3],\"cycle\":1}");
        }

        @Test
        void treesComeBackAsTheyWent() throws IOException {
            assertThat(linked("TreeNode", TREE_NODE, "return x;", "[[]]", "[[1,null,2,3]]", "[[1,2,3,null,null,4]]"))
                    .containsExactly("ok []", "ok [1,null,2,3]", "ok [1,2,3,null,null,4]");
        }

        @Test
        void graphsComeBackAsTheyWent() throws IOException {
            assertThat(linked("GraphNode", GRAPH_NODE, "return x;", "[[]]", "[[[1],[0,2],[1]]]"))
                    .containsExactly("ok []", "ok [[1],[0,2],[1]]");
        }

        @Test
        void listsWithRandomLinksComeBackAsTheyWent() throws IOException {
            assertThat(linked("RandomNode", RANDOM_NODE, "return x;", "[[]]", "[[[7,1],[7,null],[-2,0]]]"))
                    .containsExactly("ok []", "ok [[7,1],[7,null],[-2,0]]");
        }

        @Test
        @Tag("slow")
        void aCycleIsFoundWhereverItBegins() throws IOException {
            for (int length = 1; length <= 9; length++) {
                for (int entry = 0; entry < length; entry++) {
                    String list = "{\"values\":"
                            + IntStream.range(0, length)
                                    .boxed()
                                    .toList()
                                    .toString()
                                    .replace(" ", "")
                            + ",\"cycle\":"
                            + entry
                            + "}";
                    assertThat(linked("ListNode", LIST_NODE, "return x;", "[" + list + "]"))
                            .containsExactly("ok " + list);
                }
            }
        }

        @Test
        void nodesWithPrivateFieldsOrAnEnclosingObjectWork() throws IOException {
            for (String kind : List.of("static", "private static", "")) {
                String source = """
                        class Solution {
                            %s class ListNode {
                                private int val;
                                private ListNode next;
                                private ListNode(int val) { this.val = val; }
                            }
                            ListNode f(ListNode x) { return x.next; }
                        }
                        """.formatted(kind);
                assertThat(function("f(x: ListNode) -> ListNode", source, "[[1,2,3]]"))
                        .containsExactly("ok [2,3]");
            }
        }

        @Test
        void aNodeWhoseValueIsFinalWorks() throws IOException {
            String source =
                    "class ListNode { final int val; ListNode next; ListNode(int val) { this.val = val; } } class Solution { ListNode f(ListNode x) { return x.next; } }";

            assertThat(function("f(x: ListNode) -> ListNode", source, "[[1,2,3]]"))
                    .containsExactly("ok [2,3]");
        }

        @Test
        void treeWithALoopIsNoTree() throws IOException {
            assertThat(linked("TreeNode", TREE_NODE, "x.left = x; return x;", "[[7]]"))
                    .containsExactly("wrong the answer isn't a tree: the node with value 7 can be reached in two ways");
        }
    }

    @Nested
    class Failures {
        @Test
        void aFailedCallNamesTheLineOfTheSubmission() throws IOException {
            String source =
                    "class Box {\n  Box() {}\n  private void open() {}\n  int take(int i) { int[] none = {}; return none[i]; }\n}\n";
            List<String> answers = answers(
                    "class\nBox\n\n2\nopen() -> void\ntake(i: int) -> int",
                    Map.of("Solution.java", source),
                    "[[],[\"open\"],[\"take\",7]]");

            assertThat(answers).singleElement().asString().startsWith("error ");
            assertThat(answers.getFirst()).contains("\"line\":4}");
        }

        @Test
        void exceptionNamesTheLineOfTheSubmission() throws IOException {
            String source = "class Solution {\n  int f(int a) {\n    return 1 / a;\n  }\n}\n";
            assertThat(function("f(a: int) -> int", source, "[0]", "[1]"))
                    .satisfiesExactly(
                            first -> assertThat(first)
                                    .startsWith("error ")
                                    .contains("\"type\":\"java.lang.ArithmeticException\"", "\"line\":3"),
                            second -> assertThat(second).isEqualTo("ok 1"));
        }

        @Test
        void whatHasToChangeIsNamed() throws IOException {
            String problem = "entry " + Judgement.SIGNATURE_MISMATCH;
            assertThat(function("f(a: int) -> int", "class Other {}", "[1]"))
                    .containsExactly(problem + "add int f(int a) to class Other");
            assertThat(function("f(a: int) -> int", "class Solution { int f(String a) { return 0; } }", "[1]"))
                    .containsExactly(problem + "change int f(String) to int f(int a)");
            assertThat(function("f() -> int", "class Solution { boolean f() { return true; } }", "[]"))
                    .containsExactly(problem + "change boolean f() to int f()");
        }

        @Test
        void aTypeThatHoldsEveryValueWillDo() throws IOException {
            assertThat(function(
                            "f(a: int, b: list<int>, c: string[]) -> int[]",
                            "class Solution { List<Long> f(long a, int[] b, char[][] c) {"
                                    + " return List.of(a, (long) b[0], (long) c[1].length); } }",
                            "[4,[5],[\"a\",\"bcd\"]]"))
                    .containsExactly("ok [4,5,3]");
        }

        @Test
        void getMessageThatThrowsDoesNotConfuse() throws IOException {
            String source =
                    "class Solution { static class E extends RuntimeException { public String getMessage() { throw this; } }"
                            + " int f() { throw new E(); } }";
            assertThat(function("f() -> int", source, "[]"))
                    .singleElement()
                    .asString()
                    .startsWith("error ")
                    .contains("Solution$E");
        }
    }

    @Test
    void packageMainAndClassesNamedLikeOursDoNotConfuse() throws IOException {
        String source = """
                package interview.day1;
                public class Solution {
                    interface RunSession {}
                    static class Codec {}
                    public static void main(String[] args) { throw new IllegalStateException(); }
                    public int f() { return 4; }
                }
                class Entry {}
                """;
        assertThat(function("f() -> int", source, "[]")).containsExactly("ok 4");
    }
}
