package onsite.tests.variants;

import static onsite.tests.Values.input;
import static onsite.tests.Values.ints;
import static onsite.tests.Values.rows;
import static onsite.tests.Values.tree;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Answer;
import onsite.exercise.Signature.Method;
import onsite.tests.Input;
import onsite.tests.Rand;
import onsite.tests.Shapes;
import onsite.tests.TreeValue;
import org.junit.jupiter.api.Test;

class VariantsTest {

    private static Map<String, Object> of(String signature, Input input) {
        var function = new Signature.Function(Method.parse(signature), new Answer.Returned());
        return Variants.of(function).stream()
                .collect(Collectors.toMap(
                        Variant::name,
                        variant -> variant.change().apply(input).arguments().getFirst()));
    }

    @Test
    void numbersTakeOtherOrders() {
        Map<String, Object> variants = of("f(nums: int[]) -> int", input((Object) ints(3, 1, 4, 2, 5, 6)));

        assertThat(variants)
                .containsEntry("values fall", ints(6, 5, 4, 3, 2, 1))
                .containsEntry("values fall in small steps back", ints(5, 6, 3, 4, 1, 2))
                .containsEntry("values rise, then fall", ints(1, 3, 5, 6, 4, 2));
    }

    private static List<Object> nested(String text) {
        var function = new Signature.Function(Method.parse("f(s: string) -> int"), new Answer.Returned());
        return Variants.nested(function).stream()
                .flatMap(variant -> {
                    try {
                        return variant.change().apply(input(text)).arguments().stream();
                    } catch (Variant.Misfit _) {
                        return Stream.empty();
                    }
                })
                .toList();
    }

    @Test
    void nestingsKeepToTheGrammarAndTheLengthOfAText() {
        assertThat(nested("(1)-(2)-34")).contains("-(-(-(1)))").doesNotContain("((1+1)+1)");
        assertThat(nested("2[a]3[bc]")).containsExactly("1[1[a]b]b", "1[1[a]b]");
        assertThat(nested("()()()()")).containsExactly("(()(()))", "((())())");
        assertThat(nested("a long sentence (with a remark)")).isEmpty();
    }

    @Test
    void onlyTheVeryLastOfNearlyEqualValuesDiffers() {
        Input wide = NearlyEqual.withLargeNumbers().getFirst().change().apply(input(ints(7, 3, 9, 4), 5));
        Input texts = NearlyEqual.withSmallNumbers().getFirst().change().apply(input("abaca", "cc", 5));

        assertThat(wide.arguments()).containsExactly(ints(0, 0, 0, 1), 2);
        assertThat(texts.arguments()).containsExactly("aaaaa", "ab", 0);
    }

    @Test
    void differentValuesBecomeSmallButKeepTheirOrder() {
        assertThat(Sequences.rising(new long[] {1_000, 7, 1_000, 500})).containsExactly(7, 8, 9, 9);
    }

    @Test
    void searchTreesStaySearchTrees() {
        Map<String, Object> variants = of("f(root: TreeNode) -> int", input(tree(4, 2, 6, 1, 3, 5, 7)));

        assertThat(variants)
                .containsEntry("a chain to the left", Shapes.leftChain(7, depth -> 7 - depth))
                .containsEntry("a full tree", tree(4, 2, 6, 1, 3, 5, 7));
        assertThat(variants.values())
                .extracting(each -> ((TreeValue) each).size())
                .containsOnly(7);
    }

    @Test
    void edgesKeepTheirNumberAndTheirWeights() {
        int[][] edges = rows(ints(1, 2, 70), ints(1, 3, 71), ints(1, 4, 72));
        Map<String, Object> variants = of("f(edges: int[][]) -> int", input((Object) edges));

        assertThat((int[][]) variants.get("one long chain, the far end first"))
                .isDeepEqualTo(rows(ints(3, 4, 72), ints(2, 3, 71), ints(1, 2, 70)));
    }

    @Test
    void numbersGrowTogetherUpToTheirLimits() {
        Input coins = input(ints(2, 3), 12);
        Function<Input, Optional<String>> written = input -> {
            int[] values = (int[]) input.arguments().get(0);
            int amount = (int) input.arguments().get(1);
            return values[1] <= 1_000_000 && amount <= 1_200
                    ? Optional.of(values[0] + " " + values[1] + " " + amount)
                    : Optional.empty();
        };
        var random = Rand.seeded(1);
        var raised = new HashSet<Optional<String>>();
        var together = new HashSet<Optional<String>>();
        for (int i = 0; i < 50; i++) {
            raised.add(Magnitudes.raised(coins, false, random, written));
            together.add(Magnitudes.raised(coins, true, random, written));
        }

        assertThat(raised).containsExactlyInAnyOrder(Optional.empty(), Optional.of("655360 983040 12"));
        assertThat(together).contains(Optional.of("24 36 144"), Optional.of("2 3 144"));
    }

    @Test
    void arbitraryInputsStayInTheRangeOfTheExamples() {
        var examples = List.of(input(ints(5, 9), "ab"), input(ints(7), "c"));
        var arbitrary =
                new Arbitrary(examples, input -> ((String) input.arguments().get(1)).matches("[abc#]+"));
        var random = Rand.seeded(1);

        assertThat(hundred(() -> arbitrary.make(examples.getFirst(), random)))
                .allSatisfy(input -> {
                    assertThat((int[]) input.arguments().get(0)).isNotEmpty();
                    for (int number : (int[]) input.arguments().get(0)) {
                        assertThat(number).isBetween(5, 9);
                    }
                    assertThat((String) input.arguments().get(1)).matches("[abc#]+");
                })
                .anySatisfy(
                        input -> assertThat((String) input.arguments().get(1)).contains("#"));
    }

    private static List<Input> hundred(Supplier<Input> source) {
        return Stream.generate(source).limit(100).toList();
    }
}
