import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int CHANGES_MAX = 200_000;
    private static final int AMOUNT_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single zero", ints(0));
        suite.edge("a single deposit", ints(1));
        suite.edge("a single withdrawal", ints(-1));
        suite.edge("a zero in the middle", ints(4, 0, 3));
        suite.edge("the whole array cancels out", ints(1, 2, -3));
        suite.edge("the run comes last", ints(9, 1, 2, -3));
        suite.edge("opposites that aren't consecutive", ints(3, 1, -3));
        suite.edge("equal changes", ints(2, 2, 2));
        suite.edge("the balance only flips its sign", ints(2, -4));
        suite.edge("the largest amounts", ints(-AMOUNT_MAX, -AMOUNT_MAX, AMOUNT_MAX));
        suite.random("a few changes", 60, r -> input(r.ints(r.between(2, 7), -9, 9)));
        suite.random("many changes", 40, r -> input(r.ints(r.between(20, 150), -2_000, 2_000)));
        suite.scale(
                "nothing cancels out", sizesUpTo(CHANGES_MAX), (r, n) -> input(noRepeats(r, n)));
        suite.extreme("only one very long run cancels out", oneLongRun(20_000));
        suite.extreme(
                "the highest balance",
                IntStream.range(0, CHANGES_MAX).map(i -> AMOUNT_MAX).toArray());
    }

    /// Goes up and down, but never returns to an earlier balance.
    private static int[] noRepeats(Rand r, int n) {
        int[] changes = new int[n];
        int dip = 0;
        for (int i = 0; i < n; i++) {
            changes[i] = i % 2 == 0 ? dip + r.between(2_501, 5_000) : -r.between(1, 2_500);
            dip = -changes[i];
        }
        return changes;
    }

    /// Climbs through odd balances and comes back through even ones, down to the 2 it had first.
    private static int[] oneLongRun(int half) {
        int[] changes = new int[2 * half + 1];
        Arrays.setAll(changes, i -> i <= half ? 2 : -2);
        changes[1] = 1;
        changes[half + 1] = -1;
        return changes;
    }

    static void valid(int[] changes) {
        require(
                changes.length >= 1 && changes.length <= CHANGES_MAX,
                "there are 1 to 200,000 changes");
        requireAll(changes, -AMOUNT_MAX, AMOUNT_MAX, "changes");
    }
}
