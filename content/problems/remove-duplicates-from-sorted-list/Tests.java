import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 200_000;
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no nodes", list());
        suite.edge("one node", list(3));
        suite.edge("one node with the value 0", list(0));
        suite.edge("one node with the value -1", list(-1));
        suite.edge("two equal nodes", list(4, 4));
        suite.edge("two different nodes", list(4, 5));
        suite.edge("three equal nodes", list(4, 4, 4));
        suite.edge("duplicates only at the start", list(1, 1, 1, 2, 3));
        suite.edge("duplicates only at the end", list(1, 2, 3, 3, 3));
        suite.edge("duplicates only in the middle", list(1, 2, 2, 2, 3));
        suite.edge("every value twice", list(1, 1, 2, 2, 3, 3));
        suite.edge("starts with zeros", list(0, 0, 1, 1));
        suite.edge("negative values", list(-9, -9, -4, -1, -1, 0));
        suite.edge("equal values above 127", list(1_000, 1_000, 2_000, 2_000, 2_000));
        suite.edge("the smallest and largest values", list(-VALUE_MAX, -VALUE_MAX, VALUE_MAX));
        suite.edge("-100 and 100", list(-100, -100, 100, 100));
        suite.edge("every value from -100 to 100 once", runs(-100, 201, 1));
        suite.edge("every value from -100 to 100 twice", runs(-100, 201, 2));
        suite.edge("each value 256 times", runs(-1, 3, 256));
        suite.random("short lists", 30, r -> sorted(r, r.between(0, 9), 3));
        suite.random("longer lists", 20, r -> sorted(r, r.between(15, 60), 20));
        suite.random("large values", 10, r -> sorted(r, r.between(5, 40), VALUE_MAX));
        suite.scale("few duplicates", sizesUpTo(NODES_MAX), (r, n) -> sorted(r, n, VALUE_MAX));
        suite.scale(
                "many duplicates",
                including(300, sizesUpTo(NODES_MAX)),
                (r, n) -> sorted(r, n, 100));
        suite.extreme("each value 65,536 times", runs(0, 2, 65_536));
        suite.extreme("one value 256 times", runs(0, 1, 256));
        suite.extreme(
                "every value from -100 to 100, many of them twice",
                list(IntStream.range(0, 300).map(i -> (2 * i + 2) / 3 - 100).toArray()));
    }

    private static Input sorted(Rand r, int n, int bound) {
        return input(list(r.sortedInts(n, -bound, bound)));
    }

    private static ListValue runs(int first, int count, int copies) {
        int[] values = new int[count * copies];
        Arrays.setAll(values, i -> first + i / copies);
        return list(values);
    }

    static void valid(ListValue head) {
        int[] values = head.values();
        require(values.length <= NODES_MAX, "the list has 0 to 200,000 nodes");
        require(head.cycle() < 0, "the list has no cycle");
        requireAll(values, -VALUE_MAX, VALUE_MAX, "head");
        for (int i = 1; i < values.length; i++) {
            require(
                    values[i - 1] <= values[i],
                    "the values are in ascending order, but "
                            + values[i]
                            + " follows "
                            + values[i - 1]);
        }
    }

    static void known(ListValue head) {
        require(head.values().length <= 300, "What if the list has 200,000 nodes?");
        require(
                Arrays.stream(head.values()).allMatch(value -> Math.abs((long) value) <= 100),
                "What if the values go up to a billion?");
    }
}
