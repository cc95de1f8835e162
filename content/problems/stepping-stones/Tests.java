import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 500;
    private static final int JUMP_MAX = 10;

    @Override
    public void define(Suite suite) {
        suite.edge("one short jump", ints(1, 1), 1, 2);
        suite.edge("one long jump", ints(1, 0, 1), 1, 2);
        suite.edge("both jumps go past the end", ints(1, 1), 2, 3);
        suite.edge("the long jump is a trap", ints(1, 0, 1, 1, 1), 2, 3);
        suite.edge("the short jump is a trap", ints(1, 0, 1, 1, 0, 0, 1), 2, 3);
        suite.edge("the end is between the two lengths", ints(1, 0, 0, 1), 2, 4);
        suite.edge("only a backward jump would help", ints(1, 1, 0, 1, 1), 2, 3);
        suite.edge("the water is too wide", ints(1, 1, 0, 0, 1), 1, 2);
        suite.edge("the longest jump", ints(1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1), 9, JUMP_MAX);
        suite.random("short rivers", 60, r -> crossing(r, r.between(2, 12), 4, 0.6));
        suite.random("longer rivers", 60, r -> crossing(r, r.between(13, 30), 5, 0.7));
        suite.random("long jumps", 40, r -> crossing(r, r.between(20, 45), JUMP_MAX, 0.85));
        suite.scale("wide water in the middle", doubling(31, 5), (r, n) -> input(gap(n, 2), 1, 2));
        suite.extreme("the longest river can be crossed", gap(LENGTH_MAX, 2), 1, 3);
        suite.extreme("the longest river can't be crossed", gap(LENGTH_MAX, 3), 2, 3);
        suite.extreme("even jumps and an odd distance", gap(LENGTH_MAX, 0), 2, 4);
        suite.extreme("only one mix of jumps fits", gap(83, 0), 9, JUMP_MAX);
    }

    private static Input crossing(Rand r, int n, int jumpMax, double stoneChance) {
        int[] river = new int[n];
        Arrays.setAll(river, i -> i == 0 || i == n - 1 || r.chance(stoneChance) ? 1 : 0);
        int[] jumps = r.sortedDistinctInts(2, 1, jumpMax);
        return input(river, jumps[0], jumps[1]);
    }

    /// All stones, except for one stretch of water in the middle.
    private static int[] gap(int n, int width) {
        int[] river = new int[n];
        Arrays.fill(river, 1);
        Arrays.fill(river, n / 2, n / 2 + width, 0);
        return river;
    }

    static void valid(int[] river, int shortJump, int longJump) {
        require(river.length >= 2 && river.length <= LENGTH_MAX, "river has 2 to 500 positions");
        requireAll(river, 0, 1, "river");
        require(river[0] == 1 && river[river.length - 1] == 1, "river starts and ends with 1");
        require(shortJump >= 1 && longJump <= JUMP_MAX, "both jumps are between 1 and 10");
        require(shortJump < longJump, "shortJump is less than longJump");
    }
}
