import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int REQUESTS_MAX = 100_000;
    private static final int TIME_MAX = 1_000_000_000;
    private static final int CLEANUP_MAX = 1_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one request at time 0", rows(ints(0, 1)), 5);
        suite.edge("a gap of exactly the cleanup time", rows(ints(1, 3), ints(5, 6)), 2);
        suite.edge("a gap that's one minute short", rows(ints(1, 3), ints(4, 6)), 2);
        suite.edge("touching requests without cleanup", rows(ints(2, 4), ints(0, 2)), 0);
        suite.edge("the same request twice", rows(ints(1, 2), ints(1, 2)), 0);
        suite.edge("the first request takes all day", rows(ints(0, 9), ints(1, 2), ints(4, 5)), 1);
        suite.edge("the shortest request blocks two", rows(ints(0, 5), ints(4, 7), ints(6, 11)), 1);
        suite.edge(
                "the latest time and the longest cleanup",
                rows(ints(TIME_MAX - 1, TIME_MAX), ints(0, TIME_MAX - CLEANUP_MAX - 1)),
                CLEANUP_MAX);
        suite.random(
                "a few requests",
                50,
                r -> input(r.intervals(r.between(2, 6), 0, 20, 6), r.between(0, 3)));
        suite.random(
                "more requests",
                30,
                r -> input(r.intervals(r.between(8, 16), 0, 200, 50), r.between(0, 15)));
        suite.scale(
                "many short requests",
                sizesUpTo(REQUESTS_MAX),
                (r, n) -> input(r.intervals(n, 0, 100 * n, 150), 20));
    }

    static void valid(int[][] requests, int cleanup) {
        require(
                requests.length >= 1 && requests.length <= REQUESTS_MAX,
                "there are 1 to 100,000 requests");
        for (int[] request : requests) {
            require(request.length == 2, "each request has a start and an end");
            require(
                    0 <= request[0] && request[0] < request[1] && request[1] <= TIME_MAX,
                    "0 ≤ start < end ≤ 1,000,000,000");
        }
        require(cleanup >= 0 && cleanup <= CLEANUP_MAX, "cleanup is between 0 and 1,000,000");
    }
}
