import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int RESPONSES_MAX = 200_000;
    private static final int QUERIES_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one error", ints(500), rows(ints(0, 0)));
        suite.edge("one success", ints(200), rows(ints(0, 0)));
        suite.edge(
                "codes around 500", ints(499, 500, 501), rows(ints(0, 0), ints(1, 1), ints(2, 2)));
        suite.edge("the lowest and highest codes", ints(100, 599), rows(ints(0, 1)));
        suite.edge("errors at both ends", ints(503, 200, 503), rows(ints(0, 2), ints(1, 1)));
        suite.edge("only client errors", ints(400, 404), rows(ints(0, 1)));
        suite.edge(
                "queries repeat and go backward",
                ints(500, 502, 200),
                rows(ints(2, 2), ints(0, 1), ints(2, 2)));
        suite.random("short logs", 40, r -> log(r, r.between(2, 8), r.between(1, 5)));
        suite.random("longer logs", 30, r -> log(r, r.between(20, 200), r.between(5, 40)));
        suite.scale("long ranges", sizesUpTo(RESPONSES_MAX), Tests::longRanges);
    }

    private static Input log(Rand r, int n, int count) {
        int[] codes = new int[n];
        Arrays.setAll(codes, i -> r.pick(200, 404, 500, 503, r.between(100, 599)));
        int[][] queries = new int[count][];
        Arrays.setAll(queries, i -> r.sortedInts(2, 0, n - 1));
        return input(codes, queries);
    }

    private static Input longRanges(Rand r, int n) {
        int[][] queries = new int[(n + 1) / 2][];
        Arrays.setAll(queries, i -> ints(r.between(0, n / 8), n - 1 - r.between(0, n / 8)));
        return input(r.ints(n, 400, 599), queries);
    }

    static void valid(int[] codes, int[][] queries) {
        require(
                codes.length >= 1 && codes.length <= RESPONSES_MAX,
                "there are 1 to 200,000 responses");
        requireAll(codes, 100, 599, "codes");
        require(
                queries.length >= 1 && queries.length <= QUERIES_MAX,
                "there are 1 to 100,000 queries");
        for (int[] query : queries) {
            require(query.length == 2, "each query has a first and a last index");
            require(
                    0 <= query[0] && query[0] <= query[1] && query[1] < codes.length,
                    "0 ≤ first ≤ last < codes.length");
        }
    }
}
