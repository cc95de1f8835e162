import static onsite.tests.Values.*;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one point", rows(ints(0, 0)));
        suite.edge("opposite corners", rows(ints(-LIMIT, LIMIT), ints(LIMIT, -LIMIT)));
        suite.edge("a star", rows(ints(5, 0), ints(-5, 0), ints(0, 5), ints(0, -5), ints(0, 0)));
        suite.edge("two clusters", rows(ints(0, 0), ints(90, 90), ints(0, 1), ints(90, 91)));
        suite.edge("points on a line", rows(ints(4, 2), ints(0, 2), ints(9, 2), ints(5, 2)));
        suite.edge("points with the same digits", rows(ints(1, 112), ints(11, 12), ints(111, 2)));
        suite.edge(
                "all four corners",
                rows(
                        ints(-LIMIT, -LIMIT),
                        ints(LIMIT, LIMIT),
                        ints(-LIMIT, LIMIT),
                        ints(LIMIT, -LIMIT)));
        suite.random("many ties", 40, r -> points(r, r.between(2, 9), 4));
        suite.random("spread out", 30, r -> points(r, r.between(5, 20), 1000));
        suite.random("several tight clusters", 30, Tests::clusters);
        suite.scale(
                "scattered points", ints(62, 125, 250, 500, 1000), (r, n) -> points(r, n, LIMIT));
        suite.extreme(
                "two distant clusters",
                (Object)
                        IntStream.range(0, 200)
                                .mapToObj(i -> ints(i % 2 * 900_000 + i, i * i % 97))
                                .toArray(int[][]::new));
        suite.extreme("a lattice with equal distances", (Object) lattice(17, 17, 124_999, 124_999));
        suite.extreme("two long columns, far apart", (Object) lattice(2, 130, 2 * LIMIT, 1));
    }

    private static final int LIMIT = 1_000_000;

    private static Input points(Rand r, int n, int bound) {
        Set<List<Integer>> points = new LinkedHashSet<>();
        while (points.size() < n) {
            points.add(List.of(r.between(-bound, bound), r.between(-bound, bound)));
        }
        return input(
                (Object) points.stream().map(p -> ints(p.get(0), p.get(1))).toArray(int[][]::new));
    }

    private static Input clusters(Rand r) {
        int[][] centers = new int[r.between(3, 5)][];
        for (int i = 0; i < centers.length; i++) {
            centers[i] = r.ints(2, 9 - LIMIT, LIMIT - 9);
        }
        Set<List<Integer>> points = new LinkedHashSet<>();
        for (int i = r.between(20, 60); i > 0; i--) {
            int[] center = centers[i % centers.length];
            points.add(List.of(center[0] + r.between(-9, 9), center[1] + r.between(-9, 9)));
        }
        return input(
                (Object) points.stream().map(p -> ints(p.get(0), p.get(1))).toArray(int[][]::new));
    }

    private static int[][] lattice(int columns, int rows, int xStep, int yStep) {
        return IntStream.range(0, columns * rows)
                .mapToObj(i -> ints(i % columns * xStep - LIMIT, i / columns * yStep - LIMIT))
                .toArray(int[][]::new);
    }

    static void valid(int[][] points) {
        require(points.length >= 1 && points.length <= 1000, "there are 1 to 1,000 points");
        Set<List<Integer>> seen = new HashSet<>();
        for (int[] point : points) {
            require(point.length == 2, "a point has two coordinates");
            requireAll(point, -LIMIT, LIMIT, "points");
            require(seen.add(List.of(point[0], point[1])), "all points are distinct");
        }
    }
}
