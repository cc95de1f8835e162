import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final long BOXES_MAX = 1_000_000_000_000L;
    private static final int LIMIT_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single box", 1L, 1);
        suite.edge("the smallest split", 2L, 1);
        suite.edge("exactly the limit", 6L, 6);
        suite.edge("one box over the limit", 7L, 6);
        suite.edge("the thirds are exact", 27L, 4);
        suite.edge("rounding up saves a split", 4L, 2);
        suite.edge("halves would fit, but two thirds don't", 12L, 6);
        suite.edge("every box ends up alone", 50L, 1);
        suite.edge("the same pile with a larger limit", 50L, 7);
        suite.edge("the largest limit", 1_001L, LIMIT_MAX);
        suite.random("small piles", 50, r -> input(r.between(1L, 40L), r.between(1, 8)));
        suite.random("larger piles", 40, r -> input(r.between(41L, 3_000L), r.between(1, 60)));
        suite.random("large limits", 20, r -> input(r.between(1L, 50_000L), r.between(61, 1_000)));
        suite.scale("more and more digits", ints(2, 3, 6, 12), Tests::withDigits);
        suite.extreme("the most piles", BOXES_MAX, 1);
        suite.extreme("the most boxes in piles of up to two", BOXES_MAX, 2);
        suite.extreme("the most boxes and the largest limit", BOXES_MAX, LIMIT_MAX);
        suite.extreme("the largest 32-bit pile", (long) Integer.MAX_VALUE, 5);
        suite.extreme("a pile just over 32 bits", (1L << 32) + 3, 10);
    }

    private static Input withDigits(Rand r, int digits) {
        return input(Long.parseLong(r.word(digits, "123456789")), r.between(3, 9));
    }

    static void valid(long boxes, int limit) {
        require(boxes >= 1 && boxes <= BOXES_MAX, "boxes is between 1 and 1,000,000,000,000");
        require(limit >= 1 && limit <= LIMIT_MAX, "limit is between 1 and 1,000");
    }
}
