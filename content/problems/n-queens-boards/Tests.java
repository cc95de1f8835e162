import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one square", 1);
        suite.edge("two rows have no solution", 2);
        suite.edge("a queen can be in the middle column", 5);
        suite.edge("six rows have fewer solutions than five", 6);
        suite.random("small boards", 5, r -> input(r.between(1, 6)));
        suite.scale("larger boards", ints(4, 5, 6, 7, 8, 9), (r, n) -> input(n));
    }

    static void valid(int n) {
        require(n >= 1 && n <= 9, "n is between 1 and 9, not " + n);
    }
}
