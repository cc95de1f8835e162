import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("zero", 0);
        suite.edge("one digit", 7);
        suite.edge("two ascending digits", 12);
        suite.edge("a trailing zero", 10);
        suite.edge("only zeros and ones", 10_011);
        suite.edge("the largest digit repeats", 2_818);
        suite.edge("the smallest digit repeats", 115);
        suite.edge("the first digit is already the largest", 92_818);
        suite.edge("the first digit appears again", 98_368);
        suite.edge("only the last two digits can improve", 98_765_401);
        suite.edge("the largest digit comes last", 87_654_329);
        suite.edge("ascending digits", 12_345_678);
        suite.edge("all nines", 99_999_999);
        suite.edge("the largest number", 100_000_000);
        suite.random(
                "few different digits",
                80,
                r ->
                        input(
                                Integer.parseInt(
                                        r.word(r.between(2, 8), r.pick("012", "789", "0459")))));
        suite.random("only the end can improve", 60, r -> input(descendingThenSmall(r)));
        suite.random("small numbers", 30, r -> input(r.between(0, 9_999)));
        suite.random("any numbers", 50, r -> input(r.between(0, 100_000_000)));
        suite.scale("large numbers", doubling(5_432_109, 5), (r, n) -> input(n));
    }

    private static int descendingThenSmall(Rand r) {
        int num = 0;
        for (int digit : r.sortedInts(r.between(1, 5), 0, 2)) {
            num = 10 * num + 9 - digit;
        }
        return Integer.parseInt(num + r.word(r.between(2, 3), "0127"));
    }

    static void valid(int num) {
        require(num >= 0 && num <= 100_000_000, "num is between 0 and 100,000,000");
    }
}
