import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one job", ints(1), ints(2), ints(1));
        suite.edge("jobs that touch", ints(2, 1), ints(3, 2), ints(5, 6));
        suite.edge("identical times", ints(1, 1, 1), ints(4, 4, 4), ints(3, 9, 5));
        suite.edge(
                "equal ends before another job",
                ints(1, 2, 3, 4),
                ints(4, 4, 4, 6),
                ints(2, 5, 9, 1));
        suite.edge(
                "one long job beats two short ones", ints(1, 2, 4), ints(9, 3, 5), ints(10, 4, 5));
        suite.edge(
                "the largest times",
                ints(1, 999_999_999),
                ints(999_999_999, 1_000_000_000),
                ints(10_000, 10_000));
        suite.random("crowded jobs", 50, r -> jobs(r, r.between(1, 9), 8, 4, 20));
        suite.random("spread out jobs", 30, r -> jobs(r, r.between(6, 12), 30, 12, 100));
        suite.random("crowded jobs at the latest times", 30, Tests::late);
        suite.random("many overlapping jobs", 30, r -> jobs(r, r.between(20, 40), 12, 30, 10_000));
        suite.scale(
                "long jobs",
                ints(1_562, 3_124, 6_250, 12_500, 25_000, 50_000),
                (r, n) -> jobs(r, n, 400_000_000, 500_000_000, 10_000));
        suite.scale(
                "long jobs over many short ones",
                ints(1_562, 3_124, 6_250, 12_500, 25_000, 50_000),
                Tests::overChain);
        suite.extreme("many jobs fit", jobs(Rand.seeded(1), 20_000, 1_000_000, 60, 10_000));
        suite.extreme("one long job just loses to 100 short ones", underOne(9_999, 100));
        suite.extreme("one long job just beats 100 short ones", underOne(10_000, 99));
        suite.extreme(
                "the last of 70,000 simultaneous jobs pays most",
                IntStream.range(0, 70_000).map(i -> 1).toArray(),
                IntStream.range(0, 70_000).map(i -> 2).toArray(),
                IntStream.range(0, 70_000).map(i -> i < 69_999 ? 1 : 2).toArray());
        suite.extreme(
                "the last of 50,000 simultaneous jobs pays most",
                IntStream.range(0, 50_000).map(i -> 1).toArray(),
                IntStream.range(0, 50_000).map(i -> 2).toArray(),
                IntStream.range(0, 50_000).map(i -> i < 49_999 ? 1 : 2).toArray());
    }

    /// Each short job raises the best profit, so none of them can be dropped from the search.
    private static Input overChain(Rand r, int n) {
        int[] starts = new int[n];
        int[] ends = new int[n];
        int[] order = r.permutation(n);
        for (int i = 0; i < n; i++) {
            starts[order[i]] = i < n / 2 ? i + 1 : r.between(1, n / 2);
            ends[order[i]] = i + 2;
        }
        return input(starts, ends, r.ints(n, 1, 10_000));
    }

    private static Input jobs(Rand r, int n, int startMax, int longest, int profitMax) {
        int[] starts = r.ints(n, 1, startMax);
        int[] ends = Arrays.stream(starts).map(start -> start + r.between(1, longest)).toArray();
        return input(starts, ends, r.ints(n, 1, profitMax));
    }

    private static Input late(Rand r) {
        int n = r.between(4, 12);
        int[] starts = r.ints(n, 999_999_986, 999_999_996);
        int[] ends = Arrays.stream(starts).map(start -> start + r.between(1, 4)).toArray();
        return input(starts, ends, r.ints(n, 9_990, 10_000));
    }

    /// 100 jobs in a row, and one that lasts as long as all of them.
    private static Input underOne(int longPay, int shortPay) {
        return input(
                IntStream.rangeClosed(0, 100).map(i -> Math.max(1, i)).toArray(),
                IntStream.rangeClosed(0, 100).map(i -> i == 0 ? 101 : i + 1).toArray(),
                IntStream.rangeClosed(0, 100).map(i -> i == 0 ? longPay : shortPay).toArray());
    }

    static void valid(int[] startTime, int[] endTime, int[] profit) {
        int n = profit.length;
        require(n >= 1 && n <= 100_000, "there are 1 to 100,000 jobs");
        require(
                startTime.length == n && endTime.length == n,
                "the three arrays have the same length");
        requireAll(startTime, 1, 1_000_000_000, "startTime");
        requireAll(endTime, 1, 1_000_000_000, "endTime");
        requireAll(profit, 1, 10_000, "profit");
        require(
                IntStream.range(0, n).allMatch(i -> startTime[i] < endTime[i]),
                "a job ends after it starts");
    }

    static void known(int[] startTime, int[] endTime, int[] profit) {
        require(profit.length <= 50_000, "What if there are 100,000 jobs?");
    }
}
