import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int TOWNS_MAX = 20_000;
    private static final int ROADS_MAX = 40_000;
    private static final int LENGTH_MAX = 1_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one town", 1, rows(), ints(0));
        suite.edge("no roads", 3, rows(), ints(1));
        suite.edge(
                "a warehouse in every town", 3, rows(ints(0, 1, 1), ints(1, 2, 4)), ints(2, 0, 1));
        suite.edge("a road listed from its far end", 2, rows(ints(0, 1, 1)), ints(1));
        suite.edge(
                "the second warehouse is closer",
                3,
                rows(ints(0, 1, 5), ints(1, 2, 2)),
                ints(0, 2));
        suite.edge(
                "two warehouses are equally close",
                3,
                rows(ints(0, 1, 3), ints(1, 2, 3)),
                ints(2, 0));
        suite.edge(
                "more roads but fewer miles",
                4,
                rows(ints(0, 1, 9), ints(1, 2, 1), ints(2, 3, 1)),
                ints(0, 3));
        suite.edge(
                "the direct road is shorter",
                3,
                rows(ints(0, 2, 3), ints(0, 1, 2), ints(1, 2, 2)),
                ints(0));
        suite.edge(
                "two regions with a warehouse each",
                4,
                rows(ints(0, 1, 2), ints(2, 3, 1)),
                ints(3, 0));
        suite.edge("a region without a warehouse", 4, rows(ints(0, 1, 2), ints(2, 3, 1)), ints(0));
        suite.edge("a line of the longest roads", 40, line(40), ints(0));
        suite.extreme("the longest route", TOWNS_MAX, line(TOWNS_MAX), ints(0));
        suite.random("few towns", 50, r -> network(r, r.between(2, 7), 9));
        suite.random("more towns", 30, r -> network(r, r.between(8, 40), 20));
        suite.random("a wide range of lengths", 20, r -> network(r, r.between(4, 30), LENGTH_MAX));
        suite.scale(
                "many warehouses in one half of the map",
                sizesUpTo(3 * TOWNS_MAX),
                Tests::longRoute);
    }

    private static Input network(Rand r, int towns, int lengthMax) {
        int[][] roads = new int[r.between(towns / 2, 3 * towns)][];
        Arrays.setAll(
                roads,
                _ ->
                        ints(
                                r.between(0, towns - 1),
                                r.between(0, towns - 1),
                                r.between(1, lengthMax)));
        return input(
                towns, simple(roads), r.distinctInts(r.between(1, 1 + towns / 3), 0, towns - 1));
    }

    /// A third of `size` are towns in a line. The other roads skip one or two towns.
    private static Input longRoute(Rand r, int size) {
        int towns = size / 3;
        var list = new ArrayList<int[]>();
        for (int town = 1; town < towns; town++) {
            list.add(ints(town - 1, town, r.between(1, LENGTH_MAX / 2)));
            if (town >= 3) {
                list.add(ints(town - r.between(2, 3), town, r.between(1, LENGTH_MAX)));
            }
        }
        int[][] roads = list.toArray(int[][]::new);
        r.shuffle(roads);
        return input(towns, roads, r.distinctInts(towns / 4, 0, towns / 2));
    }

    /// Towns in a line, with the roads farthest from town 0 listed first.
    private static int[][] line(int towns) {
        int[][] roads = new int[towns - 1][];
        Arrays.setAll(roads, i -> ints(towns - 2 - i, towns - 1 - i, LENGTH_MAX));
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
        return Math.min(road[0], road[1]) * TOWNS_MAX + Math.max(road[0], road[1]);
    }

    static void valid(int n, int[][] roads, int[] warehouses) {
        require(n >= 1 && n <= TOWNS_MAX, "n is between 1 and 20,000, not " + n);
        require(roads.length <= ROADS_MAX, "there are at most 40,000 roads");
        for (int[] road : roads) {
            require(road.length == 3, "each road is [a, b, length]");
            require(allBetween(ints(road[0], road[1]), 0, n - 1), "towns are numbered 0 to n - 1");
            require(road[2] >= 1 && road[2] <= LENGTH_MAX, "each length is between 1 and 1,000");
        }
        require(
                simple(roads).length == roads.length,
                "no road repeats or leads from a town to itself");
        require(warehouses.length >= 1, "there is at least one warehouse");
        requireAll(warehouses, 0, n - 1, "warehouses");
        require(
                Arrays.stream(warehouses).distinct().count() == warehouses.length,
                "no warehouse is listed twice");
    }
}
