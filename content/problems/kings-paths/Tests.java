import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIDE_MAX = 20;

    @Override
    public void define(Suite suite) {
        suite.edge("two cells side by side", 1, 2);
        suite.edge("the longest row", 1, SIDE_MAX);
        suite.edge("the longest column", SIDE_MAX, 1);
        suite.edge("two long rows", 2, SIDE_MAX);
        suite.edge("two long columns", SIDE_MAX, 2);
        suite.edge("more rows than columns", 4, 3);
        suite.edge("a chessboard", 8, 8);
        suite.random("small boards", 40, r -> input(r.between(1, 8), r.between(1, 8)));
        suite.random("wide boards", 10, r -> input(r.between(2, 5), r.between(9, SIDE_MAX)));
        suite.random("tall boards", 10, r -> input(r.between(9, SIDE_MAX), r.between(2, 5)));
        suite.scale("square boards", ints(3, 5, 10, SIDE_MAX), (r, n) -> input(n, n));
        suite.extreme("the largest square whose count fits in 32 bits", 14, 14);
        suite.extreme("the smallest square whose count exceeds 32 bits", 15, 15);
        suite.extreme("a large, wide board", 17, SIDE_MAX);
        suite.extreme("a large, tall board", SIDE_MAX, 19);
    }

    static void valid(int rows, int cols) {
        require(rows >= 1 && rows <= SIDE_MAX, "rows is between 1 and 20, not " + rows);
        require(cols >= 1 && cols <= SIDE_MAX, "cols is between 1 and 20, not " + cols);
    }
}
