import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int POINTS_MAX = 100_000;
    private static final int COORDINATE_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("the origin itself", rows(ints(0, 0)), 1);
        suite.edge("the origin and another point", rows(ints(1, 0), ints(0, 0)), 1);
        suite.edge("all points", rows(ints(3, 1), ints(0, 2), ints(-5, 5)), 3);
        suite.edge("all but the farthest", rows(ints(3, 1), ints(-5, 5), ints(0, 2)), 2);
        suite.edge("closest first", rows(ints(1, 0), ints(2, 0), ints(3, 0), ints(4, 0)), 2);
        suite.edge("closest last", rows(ints(4, 0), ints(3, 0), ints(2, 0), ints(1, 0)), 2);
        suite.edge("negative coordinates", rows(ints(-9, -9), ints(-1, -2), ints(5, 5)), 1);
        suite.edge(
                "four points at the same distance",
                rows(ints(1, 2), ints(9, 9), ints(-2, 1), ints(2, -1), ints(-1, -2)),
                4);
        suite.edge("the same point three times", rows(ints(1, 1), ints(1, 1), ints(1, 1)), 3);
        suite.edge("equal when rounded down", rows(ints(1, 1), ints(1, 0)), 1);
        suite.edge("equal when rounded up", rows(ints(2, 2), ints(1, 2)), 1);
        suite.edge("shorter along the grid, but farther away", rows(ints(0, 5), ints(3, 3)), 1);
        suite.edge("a smaller x, but farther away", rows(ints(1, 8), ints(5, 1)), 1);
        suite.edge("a smaller y, but farther away", rows(ints(8, 1), ints(1, 5)), 1);
        suite.edge(
                "the farthest possible points",
                rows(
                        ints(COORDINATE_MAX, -COORDINATE_MAX),
                        ints(-COORDINATE_MAX, COORDINATE_MAX - 1)),
                1);
        suite.edge(
                "only the farthest possible point", rows(ints(COORDINATE_MAX, COORDINATE_MAX)), 1);
        suite.edge(
                "far away and almost equally far",
                rows(ints(COORDINATE_MAX, 1), ints(COORDINATE_MAX, 0), ints(-COORDINATE_MAX, 1)),
                1);
        suite.edge(
                "points with the same digits", rows(ints(1, 112), ints(11, 12), ints(111, 2)), 2);
        suite.random("close together", 60, r -> points(r, r.between(1, 12), 4, 2));
        suite.random("far apart", 30, r -> points(r, r.between(5, 40), COORDINATE_MAX, 3));
        suite.random("far away, on almost the same circle", 40, Tests::nearCorners);
        suite.random(
                "half or all of the points",
                20,
                r -> points(r, r.between(20, 80), 9, r.between(1, 2)));
        suite.scale("many points", including(10_000, sizesUpTo(POINTS_MAX)), Tests::twoCircles);
        suite.scale(
                "the closest points come first",
                including(10_000, doubling(POINTS_MAX / 8, 4)),
                Tests::sorted);
        suite.extreme(
                "the same point 300 times, after a farther one",
                IntStream.range(0, 301)
                        .mapToObj(i -> ints(3, i == 0 ? 5 : 4))
                        .toArray(int[][]::new),
                300);
    }

    /// A third of the points are just close enough, and a third are just too far away.
    private static Input twoCircles(Rand r, int n) {
        int radius = 999;
        int[][] points = new int[n][];
        Arrays.setAll(
                points,
                i ->
                        i % 3 == 2
                                ? r.ints(2, -COORDINATE_MAX, COORDINATE_MAX)
                                : ints(r.pick(-radius, radius), i % 3));
        r.shuffle(points);
        return input(
                points,
                (int) Arrays.stream(distances(points)).filter(d -> d <= radius * radius).count());
    }

    /// A pivot from the end removes only one point.
    private static Input sorted(Rand r, int n) {
        int[][] points = new int[n][];
        Arrays.setAll(points, i -> r.ints(2, 1, 999));
        points[0] = ints(0, 0);
        Arrays.sort(points, Comparator.comparingInt(p -> p[0] * p[0] + p[1] * p[1]));
        return input(points, 1);
    }

    /// Asks for about n / part points. If the next one is equally far away, asks for that one, too.
    private static Input points(Rand r, int n, int bound, int part) {
        int[][] points = new int[n][];
        for (int i = 0; i < n; i++) {
            points[i] = r.ints(2, -bound, bound);
        }
        int k = Math.max(1, n / part);
        int[] distances = distances(points);
        while (k < n && distances[k - 1] == distances[k]) {
            k++;
        }
        return input(points, k);
    }

    private static int[] distances(int[][] points) {
        return Arrays.stream(points).mapToInt(p -> p[0] * p[0] + p[1] * p[1]).sorted().toArray();
    }

    /// The squared distances are almost 200,000,000 and differ by as little as 2.
    private static Input nearCorners(Rand r) {
        int middle = r.between(9_000, COORDINATE_MAX - 12);
        int[][] points =
                Arrays.stream(r.permutation(r.between(3, 12)))
                        .mapToObj(i -> ints(r.pick(-1, 1) * (middle + i), middle - i))
                        .toArray(int[][]::new);
        return input(points, r.between(1, points.length - 1));
    }

    static void valid(int[][] points, int k) {
        require(
                points.length >= 1 && points.length <= POINTS_MAX,
                "points has 1 to 100,000 points, not " + points.length);
        for (int[] point : points) {
            require(
                    point.length == 2,
                    "each point is a pair [x, y], not " + Arrays.toString(point));
            requireAll(point, -COORDINATE_MAX, COORDINATE_MAX, "points");
        }
        require(
                k >= 1 && k <= points.length,
                "k is between 1 and the number of points, " + points.length + ", not " + k);
        int[] distances = distances(points);
        require(
                k == points.length || distances[k - 1] < distances[k],
                "the result is unique, but points " + k + " and " + (k + 1) + " are equally close");
    }

    static void known(int[][] points, int k) {
        require(points.length <= 10_000, "What if there are 100,000 points?");
    }
}
