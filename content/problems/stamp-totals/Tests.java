import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int STAMPS_MAX = 100;
    private static final int VALUE_MAX = 100;

    @Override
    public void define(Suite suite) {
        suite.edge("the smallest stamp", ints(1));
        suite.edge("the largest stamp", ints(VALUE_MAX));
        suite.edge("equal stamps", ints(5, 5, 5, 5));
        suite.edge("a small stamp can't fill the gap", ints(1, 10));
        suite.edge("every selection has its own total", ints(1, 2, 4, 8));
        suite.edge("one stamp is the sum of two others", ints(7, 3, 4));
        suite.edge("the large stamps come first", ints(9, 6, 2));
        suite.edge("some totals skip a stamp in the middle", ints(1, 20, 5, 50));
        suite.random("small values", 50, r -> input(r.ints(r.between(1, 8), 1, 9)));
        suite.random("any values", 40, r -> input(r.ints(r.between(3, 13), 1, VALUE_MAX)));
        suite.random("similar values", 20, r -> input(r.ints(r.between(5, 13), 95, VALUE_MAX)));
        suite.scale(
                "many stamps",
                ints(6, 12, 25, 50, STAMPS_MAX),
                (r, n) -> input(r.ints(n, 20, VALUE_MAX)));
        suite.extreme("the largest sum", copies(VALUE_MAX));
        suite.extreme("a hundred ones", copies(1));
    }

    private static int[] copies(int value) {
        int[] stamps = new int[STAMPS_MAX];
        Arrays.fill(stamps, value);
        return stamps;
    }

    static void valid(int[] stamps) {
        require(stamps.length >= 1 && stamps.length <= STAMPS_MAX, "stamps has 1 to 100 numbers");
        requireAll(stamps, 1, VALUE_MAX, "stamps");
    }
}
