import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 200_000;
    private static final int VALUE_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no nodes", list());
        suite.edge("one node", list(5));
        suite.edge("one negative node", list(-12));
        suite.edge("two equal nodes", list(3, 3));
        suite.edge("two different nodes", list(3, 4));
        suite.edge("three nodes, the same both ways", list(1, 2, 1));
        suite.edge("three nodes, the ends differ", list(1, 2, 3));
        suite.edge("three nodes, the first two are equal", list(1, 1, 2));
        suite.edge("three nodes, the last two are equal", list(1, 2, 2));
        suite.edge("four nodes, the same both ways", list(1, 2, 2, 1));
        suite.edge("four nodes, only the ends agree", list(1, 2, 3, 1));
        suite.edge("four nodes, only the middle agrees", list(1, 2, 2, 3));
        suite.edge("the second half repeats the first", list(1, 2, 1, 2));
        suite.edge("five nodes, the inner pair differs", list(1, 2, 9, 3, 1));
        suite.edge("five nodes, the outer pair differs", list(1, 2, 9, 2, 3));
        suite.edge("all values are equal, odd number", list(6, 6, 6, 6, 6));
        suite.edge("all values are equal, even number", list(6, 6, 6, 6));
        suite.edge("halves with the same sum", list(1, 4, 2, 3));
        suite.edge("halves with the same values in the same order", list(1, 2, 3, 1, 2, 3));
        suite.edge("each value occurs twice", list(1, 1, 2, 2));
        suite.edge("positions are balanced, not symmetric", list(1, 2, 2, 2, 1, 1, 2));
        suite.edge("opposite signs", list(-8, 0, 8));
        suite.edge("only the digits read the same", list(12, 21));
        suite.edge("the digits differ in reverse, the ids don't", list(12, 3, 12));
        suite.edge("ids above 127", list(1_000, 128, 128, 1_000));
        suite.edge(
                "the largest and smallest ids", list(VALUE_MAX, -VALUE_MAX, -VALUE_MAX, VALUE_MAX));
        suite.edge("1,001 nodes, the same both ways", list(there(1_001)));
        suite.edge("1,000 nodes, the same both ways", list(there(1_000)));
        suite.edge("the ids differ, but are written with the same digit", list(1, 11));
        suite.edge("ids that agree in their lowest 16 bits", list(0, 65_536));
        suite.edge("the same Java hash code both ways", list(31, 0, 993, 0));
        suite.edge("equal ends and balanced positions", list(5, 1, 0, 0, 2, 0, 5));
        suite.edge("equal sums of powers of the positions both ways", list(thueMorse(32, 3)));
        suite.edge("the same checksum modulo 2^64 both ways", list(thueMorse(2_048, 0)));
        suite.edge("equal ends and the same checksum modulo 2^64", list(thueMorse(2_048, 20)));
        suite.random("few different ids", 40, r -> input(list(r.ints(r.between(1, 7), 1, 2))));
        suite.random("there and back", 20, r -> route(r, r.between(1, 40)));
        suite.random("one id changed", 20, r -> changed(r, r.between(2, 40)));
        suite.random("two ids exchanged in one half", 30, Tests::exchanged);
        suite.random("changes that cancel out", 30, Tests::canceling);
        suite.scale(
                "the same both ways", sizesUpTo(100_000), (r, n) -> input(list(mirrored(r, n, 9))));
        suite.scale("different in the middle", sizesUpTo(100_000), Tests::differentInTheMiddle);
        suite.extreme(
                "one different id, far from the ends and the middle",
                list(IntStream.range(0, 100_000).map(i -> i == 70_001 ? 8 : 9).toArray()));
    }

    private static int[] there(int n) {
        return IntStream.range(0, n).map(i -> Math.min(i, n - 1 - i) % 10).toArray();
    }

    private static int[] mirrored(Rand r, int n, int bound) {
        int[] values = r.ints(n, 0, bound);
        for (int i = 0; i < n / 2; i++) {
            values[n - 1 - i] = values[i];
        }
        return values;
    }

    private static Input route(Rand r, int n) {
        return input(list(mirrored(r, n, 9)));
    }

    private static Input changed(Rand r, int n) {
        int[] values = mirrored(r, n, 8);
        values[r.between(0, n - 1)]++;
        return input(list(values));
    }

    private static Input differentInTheMiddle(Rand r, int n) {
        int[] values = mirrored(r, n, 8);
        values[n / 2]++;
        return input(list(values));
    }

    /// n digits of the Thue-Morse sequence, with `margin` fives on both sides.
    private static int[] thueMorse(int n, int margin) {
        return IntStream.range(-margin, n + margin)
                .map(i -> i < 0 || i >= n ? 5 : Integer.bitCount(i) % 2)
                .toArray();
    }

    private static Input exchanged(Rand r) {
        int[] values = mirrored(r, r.between(8, 150), 9);
        int[] at = r.distinctInts(2, 1, values.length / 2 - 1);
        int kept = values[at[0]];
        values[at[0]] = values[at[1]];
        values[at[1]] = kept;
        return input(list(values));
    }

    /// Changes neither the sum nor the sum weighted by position.
    private static Input canceling(Rand r) {
        int[] values = mirrored(r, r.between(12, 60), 5);
        Arrays.setAll(values, i -> values[i] + 2);
        int at = r.between(2, values.length / 2 - 2);
        values[at - 1]++;
        values[at] -= 2;
        values[at + 1]++;
        return input(list(values));
    }

    static void valid(ListValue head) {
        require(head.values().length <= NODES_MAX, "the list has 0 to 200,000 nodes");
        require(head.cycle() < 0, "the list has no cycle");
        requireAll(head.values(), -VALUE_MAX, VALUE_MAX, "head");
    }

    static void known(ListValue head) {
        require(head.values().length <= 100_000, "What if the list has 200,000 nodes?");
        require(head.values().length > 0, "What if the list is empty?");
        require(
                Arrays.stream(head.values()).allMatch(value -> value >= 0 && value <= 9),
                "What if the values can be negative or have several digits?");
    }
}
