import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

/// Scale tests keep 20 sizes and vary the order: n is sizes times the order.
public final class Tests implements TestSuite {
    private static final int PACKS_MAX = 20;
    private static final int SIZE_MAX = 1_000;
    private static final int ORDER_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single bagel", ints(1), 1);
        suite.edge("exactly one pack", ints(6), 6);
        suite.edge("the only pack is too large", ints(7), 6);
        suite.edge("a multiple of the only size", ints(4), 20);
        suite.edge("not a multiple of the only size", ints(4), 18);
        suite.edge("the largest pack is a trap", ints(5, 3), 9);
        suite.edge("even packs and an odd order", ints(2, 6, 8), 11);
        suite.edge("three sizes are needed", ints(6, 10, 15), 31);
        suite.edge("three sizes aren't enough", ints(6, 10, 15), 29);
        suite.edge("two sizes are each needed twice", ints(7, 5), 24);
        suite.edge("the largest pack and order", ints(SIZE_MAX), ORDER_MAX);
        suite.random("small packs", 60, r -> bakery(r, r.between(1, 3), 2, 12, 25));
        suite.random("medium packs", 50, r -> bakery(r, r.between(2, 5), 10, 40, 100));
        suite.random("large packs", 40, r -> bakery(r, r.between(4, 8), 100, 300, 1_200));
        suite.scale("an odd order that can't be filled", sizesUpTo(200_000), Tests::impossible);
        suite.extreme("the largest order in single bagels", ints(1), ORDER_MAX);
        suite.extreme("the largest order that 100 and 101 can't fill", ints(100, 101), 9_899);
        suite.extreme("only one mix of 100 and 101 works", ints(100, 101), 9_950);
        int[] small = IntStream.rangeClosed(2, PACKS_MAX + 1).toArray();
        for (int order = ORDER_MAX - 5; order <= ORDER_MAX; order++) {
            suite.extreme("a huge number of ways to make " + order, small, order);
        }
    }

    private static Input bakery(Rand r, int count, int low, int high, int orderMax) {
        return input(r.distinctInts(count, low, high), r.between(low, orderMax));
    }

    /// An odd order with even sizes. A small order also gets an odd size that leaves 2 bagels.
    private static Input impossible(Rand r, int n) {
        int order = n / PACKS_MAX / 2 * 2 - 1;
        int[] packs = Arrays.stream(r.distinctInts(PACKS_MAX, 2, 30)).map(h -> 2 * h).toArray();
        if (order - 2 <= SIZE_MAX) {
            packs[r.between(0, PACKS_MAX - 1)] = order - 2;
        }
        return input(packs, order);
    }

    static void valid(int[] packs, int order) {
        require(packs.length >= 1 && packs.length <= PACKS_MAX, "packs has 1 to 20 numbers");
        requireAll(packs, 1, SIZE_MAX, "packs");
        require(Arrays.stream(packs).distinct().count() == packs.length, "all sizes are distinct");
        require(order >= 1 && order <= ORDER_MAX, "order is between 1 and 10,000");
    }
}
