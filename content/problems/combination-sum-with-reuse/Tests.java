import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int CANDIDATES_MAX = 30;
    private static final int NUMBER_MAX = 1_000;
    private static final long COMBINATIONS_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("the smallest candidate and target", ints(1), 1);
        suite.edge("the target is the only candidate", ints(7), 7);
        suite.edge("the target is a multiple of the only candidate", ints(4), 12);
        suite.edge("the target isn't a multiple of the only candidate", ints(4), 10);
        suite.edge("the only candidate is too large", ints(8), 7);
        suite.edge("all candidates are too large", ints(9, 8, 12), 7);
        suite.edge("a candidate that's too large comes first", ints(9, 2, 3), 7);
        suite.edge("a candidate that's too large is in the middle", ints(2, 9, 3), 7);
        suite.edge("descending candidates", ints(5, 4, 3, 2), 9);
        suite.edge("ascending candidates", ints(2, 3, 4, 5), 9);
        suite.edge("the same candidate many times", ints(1), 1_000);
        suite.edge("one candidate can replace two others", ints(2, 3, 5), 8);
        suite.edge("even candidates, odd target", ints(2, 4, 6), 15);
        suite.edge("the largest candidate is the target", ints(1_000, 500, 250), 1_000);
        suite.edge("the only combination uses all candidates", ints(11, 13, 17), 41);
        suite.edge("the largest one first is a dead end", ints(7, 5), 15);
        suite.edge("a candidate and a target of 40", ints(40, 2, 20), 40);
        suite.edge("forty ones", ints(1), 40);
        suite.edge("long combinations of small candidates", ints(3, 1, 2), 40);
        suite.edge("candidates that share digits", ints(1, 11, 2, 12, 22, 21), 36);
        suite.edge(
                "thirty candidates up to 40",
                IntStream.range(0, 30).map(i -> 40 - i).toArray(),
                40);
        suite.edge(
                "eight different candidates add up to the target",
                ints(8, 1, 7, 2, 6, 3, 5, 4),
                36);
        suite.random("few candidates", 50, r -> menu(r, r.between(1, 4), 9, 20));
        suite.random("more candidates", 20, r -> menu(r, r.between(4, 8), 15, 25));
        suite.random("up to 40", 20, r -> menu(r, r.between(2, 6), 40, 40, 4));
        suite.random("large numbers", 10, r -> menu(r, r.between(2, 6), 400, 1_000, 100));
        suite.random(
                "many candidates, a large target",
                20,
                r -> input(r.distinctInts(r.between(9, 25), 4, 40), r.between(32, 40)));
        suite.scale(
                "all candidates up to 30",
                new int[] {15, 19, 23, 27, 31, 35},
                (r, n) -> input(r.distinctInts(CANDIDATES_MAX, 1, CANDIDATES_MAX), n));
        suite.scale(
                "thirty large candidates",
                ints(25, 30, 35, 40),
                (r, n) -> input(r.distinctInts(CANDIDATES_MAX, 11, 40), n));
    }

    private static Input menu(Rand r, int n, int candidateMax, int targetMax) {
        return menu(r, n, candidateMax, targetMax, 1);
    }

    private static Input menu(Rand r, int n, int candidateMax, int targetMax, int candidateMin) {
        return input(r.distinctInts(n, candidateMin, candidateMax), r.between(1, targetMax));
    }

    static void valid(int[] candidates, int target) {
        require(
                candidates.length >= 1 && candidates.length <= CANDIDATES_MAX,
                "candidates has 1 to 30 numbers, not " + candidates.length);
        requireAll(candidates, 1, NUMBER_MAX, "candidates");
        require(
                Arrays.stream(candidates).distinct().count() == candidates.length,
                "the candidates are distinct");
        require(
                target >= 1 && target <= NUMBER_MAX,
                "target is between 1 and 1,000, not " + target);
        long[] ways = new long[target + 1];
        ways[0] = 1;
        for (int candidate : candidates) {
            for (int sum = candidate; sum <= target; sum++) {
                ways[sum] = Math.min(COMBINATIONS_MAX + 1, ways[sum] + ways[sum - candidate]);
            }
        }
        require(
                Arrays.stream(ways).sum() <= COMBINATIONS_MAX,
                "at most 100,000 combinations add up to target or less");
    }

    static void check(
            int[] candidates,
            int target,
            List<List<Integer>> expected,
            List<List<Integer>> actual) {
        Set<List<Integer>> missing = new HashSet<>();
        for (List<Integer> combination : expected) {
            missing.add(sorted(combination));
        }
        Set<List<Integer>> seen = new HashSet<>();
        for (List<Integer> combination : actual) {
            List<Integer> sorted = sorted(combination);
            require(seen.add(sorted), "the answer contains the combination " + sorted + " twice");
            require(
                    missing.remove(sorted),
                    combination + " isn't a combination of candidates that adds up to " + target);
        }
        require(missing.isEmpty(), "the answer has " + missing.size() + " combinations too few");
    }

    private static List<Integer> sorted(List<Integer> combination) {
        return combination.stream().sorted().toList();
    }

    static void known(int[] candidates, int target) {
        require(
                target <= 40 && Arrays.stream(candidates).allMatch(value -> value <= 40),
                "What if the candidates and the target go up to 1,000?");
        require(
                Arrays.stream(candidates).noneMatch(value -> value == 1),
                "What if 1 is a candidate?");
        require(
                combinations(candidates, target) < 150,
                "What if the result has thousands of combinations?");
    }

    private static int combinations(int[] candidates, int target) {
        int[] ways = new int[target + 1];
        ways[0] = 1;
        for (int candidate : candidates) {
            for (int sum = candidate; sum <= target; sum++) {
                ways[sum] += ways[sum - candidate];
            }
        }
        return ways[target];
    }
}
