import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int BIDS_MAX = 200_000;
    private static final int AMOUNT_MAX = 1_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one bid", ints(1));
        suite.edge("equal bids", ints(4, 4, 4));
        suite.edge("rising bids", ints(1, 2, 3));
        suite.edge("falling bids", ints(9, 7, 4));
        suite.edge("the last bid beats all others", ints(5, 3, 3, 1, 8));
        suite.edge("the first higher bid is neither the lowest nor the highest", ints(1, 5, 2, 9));
        suite.edge("the same amount has different answers", ints(2, 5, 2, 3));
        suite.edge(
                "the lowest and highest amounts", ints(AMOUNT_MAX, 1, AMOUNT_MAX - 1, AMOUNT_MAX));
        suite.random("a few bids", 50, r -> input(r.ints(r.between(2, 9), 1, 6)));
        suite.random("many bids", 30, r -> input(r.ints(r.between(10, 100), 1, AMOUNT_MAX)));
        suite.scale("bids fall until the last one", sizesUpTo(BIDS_MAX), Tests::fallingUntilLast);
    }

    private static Input fallingUntilLast(Rand r, int n) {
        int[] bids = new int[n];
        Arrays.setAll(bids, i -> 4 * (n - i) + r.between(0, 3));
        bids[n - 1] = AMOUNT_MAX;
        return input(bids);
    }

    static void valid(int[] bids) {
        require(bids.length >= 1 && bids.length <= BIDS_MAX, "there are 1 to 200,000 bids");
        requireAll(bids, 1, AMOUNT_MAX, "bids");
    }
}
