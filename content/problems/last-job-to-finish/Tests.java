import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int JOBS_MAX = 200_000;
    private static final int DURATION_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one job", ints(1), 1);
        suite.edge("one worker", ints(3, 1, 2), 1);
        suite.edge("a worker for each job", ints(2, 7, 4), 3);
        suite.edge("the first job ends last", ints(9, 1, 1, 1), 2);
        suite.edge("another order would be faster", ints(1, 1, 2), 2);
        suite.edge("workers are free at the same time", ints(3, 3, 3, 3, 3), 2);
        suite.edge("the longest jobs", ints(DURATION_MAX, 1, DURATION_MAX, DURATION_MAX), 2);
        suite.random("a few jobs", 50, r -> input(r.ints(r.between(3, 9), 1, 9), r.between(1, 3)));
        suite.random(
                "many jobs",
                30,
                r -> input(r.ints(r.between(20, 120), 1, DURATION_MAX), r.between(2, 20)));
        suite.scale(
                "many workers",
                sizesUpTo(JOBS_MAX),
                (r, n) -> input(r.ints(n, 1, DURATION_MAX), (n + 2) / 3));
        suite.extreme(
                "the latest finish",
                IntStream.range(0, JOBS_MAX).map(i -> DURATION_MAX).toArray(),
                1);
    }

    static void valid(int[] durations, int k) {
        require(durations.length <= JOBS_MAX, "there are at most 200,000 jobs");
        requireAll(durations, 1, DURATION_MAX, "durations");
        require(k >= 1 && k <= durations.length, "k is between 1 and durations.length, not " + k);
    }
}
