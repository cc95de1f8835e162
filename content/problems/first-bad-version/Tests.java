import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one version", 1, ints(1), 0L);
        suite.edge("the first of two", 2, ints(1), 0L);
        suite.edge("the last of two", 2, ints(1), 1L);
        suite.edge("many versions are exactly at the limit", 40, ints(10), 2L);
        suite.edge("the first of very many", Integer.MAX_VALUE, ints(1, 1, 1), 2L);
        suite.edge("the first growth comes at version 93", 100, ints(93), 0L);
        suite.edge("the first growth comes at version 49", 100, ints(49), 0L);
        suite.edge(
                "ten modules grow at once",
                1_000,
                ints(99, 99, 99, 99, 99, 99, 99, 99, 99, 99),
                9L);
        suite.random(
                "few versions",
                60,
                r -> history(r, r.between(6, 40), r.ints(r.between(1, 3), 1, 6), 1));
        suite.random(
                "more versions",
                20,
                r -> history(r, r.between(100, 5000), r.ints(r.between(1, 10), 1, 100), 1));
        suite.random("one slow module", 60, r -> history(r, 2_000, r.ints(1, 40, 999), 1));
        suite.random("modules with the same period", 40, Tests::samePeriod);
        suite.random(
                "fast and slow modules",
                30,
                r -> history(r, 9_999, ints(r.between(1, 9), r.between(10, 999), 9_973), 1));
        suite.extreme(
                "sizes exceed 32 bits", Integer.MAX_VALUE, ints(1, 1, 1, 1, 1), 5_000_000_000L);
        suite.extreme(
                "the last possible version", Integer.MAX_VALUE, ints(1), Integer.MAX_VALUE - 1L);
        suite.extreme(
                "far from both ends",
                Integer.MAX_VALUE,
                ints(3, 5, 7, 11, 13, 17, 19, 23, 29, 31),
                1_200_000_000L);
        suite.extreme(
                "the longest period, near the last version",
                Integer.MAX_VALUE,
                ints(1_000_000),
                2_146L);
        suite.extreme(
                "the largest possible size",
                Integer.MAX_VALUE,
                ints(1, 1, 1, 1, 1, 1, 1, 1, 1, 1),
                10L * Integer.MAX_VALUE - 1);
        suite.extreme(
                "long periods without a common factor",
                Integer.MAX_VALUE,
                ints(999_983, 999_979, 999_961, 999_959, 999_953),
                10_000L);
        suite.extreme(
                "the shortest and the longest period",
                Integer.MAX_VALUE,
                ints(1_000_000, 1),
                2_000_001_999L);
        suite.scale(
                "many versions",
                ints(2_000, 60_000, 2_000_000, 60_000_000, 2_000_000_000),
                (r, n) -> history(r, n, r.ints(10, 1, 50), n / 2));
    }

    /// The limit is just below the size of some version from `earliest` on.
    private static Input history(Rand r, int n, int[] periods, int earliest) {
        return input(n, periods, Math.max(0, size(r.between(earliest, n), periods) - 1));
    }

    private static long size(int version, int[] periods) {
        return Arrays.stream(periods).mapToLong(period -> version / period).sum();
    }

    private static Input samePeriod(Rand r) {
        int[] periods = new int[r.between(2, 10)];
        Arrays.fill(periods, r.between(3, 300));
        return history(r, r.between(300, 3_000), periods, 1);
    }

    static void valid(int n, int[] periods, long limit) {
        require(n >= 1, "n is at least 1");
        require(periods.length >= 1 && periods.length <= 10, "there are 1 to 10 periods");
        requireAll(periods, 1, 1_000_000, "periods");
        require(limit >= 0, "limit is at least 0");
        require(size(n, periods) > limit, "version n is bad");
    }
}
