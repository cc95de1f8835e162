import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int TOWNS_MAX = 20_000;
    private static final int ROADS_MAX = 40_000;
    private static final int COST_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one town", 1, rows(), 0);
        suite.edge("no roads", 3, rows(), 1);
        suite.edge("one road", 2, rows(ints(0, 1, 1)), 0);
        suite.edge("the only road leads to the start", 2, rows(ints(0, 1, 5)), 1);
        suite.edge("the way back is cheaper", 2, rows(ints(0, 1, 5), ints(1, 0, 1)), 0);
        suite.edge("a detour is cheaper", 3, rows(ints(0, 1, 9), ints(0, 2, 1), ints(2, 1, 1)), 0);
        suite.edge(
                "the direct road is cheaper",
                3,
                rows(ints(0, 2, 3), ints(0, 1, 2), ints(1, 2, 2)),
                0);
        suite.edge(
                "a cycle through the start",
                3,
                rows(ints(0, 1, 1), ints(1, 2, 1), ints(2, 0, 1)),
                2);
        suite.edge("a road between unreachable towns", 4, rows(ints(0, 1, 2), ints(2, 3, 1)), 0);
        suite.edge("a line of the most expensive roads", 40, line(40), 0);
        suite.extreme("the highest total", TOWNS_MAX, line(TOWNS_MAX), 0);
        suite.random("few towns", 50, r -> network(r, r.between(2, 7), 9));
        suite.random("more towns", 30, r -> network(r, r.between(8, 40), 20));
        suite.random("a wide range of costs", 20, r -> network(r, r.between(4, 30), COST_MAX));
        suite.scale("a long route with detours", sizesUpTo(3 * TOWNS_MAX), Tests::longRoute);
    }

    private static Input network(Rand r, int towns, int costMax) {
        int[][] roads = new int[r.between(towns / 2, 3 * towns)][];
        Arrays.setAll(
                roads,
                _ -> ints(r.between(0, towns - 1), r.between(0, towns - 1), r.between(1, costMax)));
        return input(towns, simple(roads), r.between(0, towns - 1));
    }

    /// A third of `size` are towns in a line. The other roads skip one or two towns.
    private static Input longRoute(Rand r, int size) {
        int towns = size / 3;
        var list = new ArrayList<int[]>();
        for (int town = 1; town < towns; town++) {
            list.add(ints(town - 1, town, r.between(1, COST_MAX / 2)));
            if (town >= 3) {
                list.add(ints(town - r.between(2, 3), town, r.between(1, COST_MAX)));
            }
        }
        int[][] roads = list.toArray(int[][]::new);
        r.shuffle(roads);
        return input(towns, roads, 0);
    }

    /// Towns in a line, with the roads farthest from town 0 listed first.
    private static int[][] line(int towns) {
        int[][] roads = new int[towns - 1][];
        Arrays.setAll(roads, i -> ints(towns - 2 - i, towns - 1 - i, COST_MAX));
        return roads;
    }

    /// Drops repeated roads, and those from a town to itself.
    private static int[][] simple(int[][] roads) {
        var seen = new HashSet<Integer>();
        return Arrays.stream(roads)
                .filter(road -> road[0] != road[1] && seen.add(key(road)))
                .toArray(int[][]::new);
    }

    private static int key(int[] road) {
        return road[0] * TOWNS_MAX + road[1];
    }

    static void valid(int n, int[][] roads, int start) {
        require(n >= 1 && n <= TOWNS_MAX, "n is between 1 and 20,000, not " + n);
        require(roads.length <= ROADS_MAX, "there are at most 40,000 roads");
        for (int[] road : roads) {
            require(road.length == 3, "each road is [from, to, cost]");
            require(allBetween(ints(road[0], road[1]), 0, n - 1), "towns are numbered 0 to n - 1");
            require(road[2] >= 1 && road[2] <= COST_MAX, "each cost is between 1 and 1,000");
        }
        require(
                simple(roads).length == roads.length,
                "no road repeats or leads from a town to itself");
        require(start >= 0 && start < n, "start is between 0 and n - 1, not " + start);
    }
}
