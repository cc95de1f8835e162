import static onsite.tests.Values.*;

import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("the only triplet is the target", rows(ints(1, 1, 1)), ints(1, 1, 1));
        suite.edge("the right values in the wrong order", rows(ints(1, 2, 3)), ints(3, 2, 1));
        suite.edge("every triplet is too large", rows(ints(2, 2, 2)), ints(1, 1, 1));
        suite.edge(
                "three triplets are needed",
                rows(ints(1000, 1, 1), ints(1, 1000, 1), ints(1, 1, 1000)),
                ints(1000, 1000, 1000));
        suite.edge(
                "the last value is too large", rows(ints(5, 5, 6), ints(1, 1, 5)), ints(5, 5, 5));
        suite.edge(
                "equal values in the target",
                rows(ints(5, 1, 1), ints(5, 1, 1), ints(1, 5, 1)),
                ints(5, 5, 5));
        suite.edge(
                "a value of 1,000 beside a smaller one",
                rows(ints(5, 4, 1000), ints(4, 1000, 5), ints(5, 5, 1)),
                ints(5, 5, 5));
        suite.random(
                "small values", 80, r -> input(triplets(r, r.between(1, 8), 4), r.ints(3, 2, 4)));
        suite.random("values close to the target's", 50, Tests::close);
        suite.scale(
                "only the last triplet decides", sizesUpTo(100_000), (r, n) -> late(r, n, 1000));
        suite.scale("one value is missing", sizesUpTo(50_000), (r, n) -> late(r, n, 999));
        int[][] copies = IntStream.range(0, 256).mapToObj(i -> ints(7, 8, 9)).toArray(int[][]::new);
        suite.extreme("256 copies of the target", copies, ints(7, 8, 9));
        suite.extreme("the useful triplets have the smallest sums", hidden(), ints(500, 500, 500));
    }

    private static int[][] triplets(Rand r, int n, int high) {
        return IntStream.range(0, n).mapToObj(i -> r.ints(3, 1, high)).toArray(int[][]::new);
    }

    private static Input late(Rand r, int n, int last) {
        int[][] triplets = triplets(r, n, 999);
        for (int i = 0; i < n; i++) {
            triplets[i][i % 2] = 1000;
        }
        triplets[n - 1][2] = last;
        return input(triplets, ints(1000, 1000, 1000));
    }

    private static Input close(Rand r) {
        int[] target = IntStream.range(0, 3).map(i -> r.pick(2, 11, 128, 256, 512, 999)).toArray();
        int[][] triplets = new int[r.between(4, 10)][];
        for (int i = 0; i < triplets.length; i++) {
            triplets[i] =
                    IntStream.of(target).map(t -> r.pick(1, t - 1, t, t, t + 1, 1000)).toArray();
        }
        return input(triplets, target);
    }

    /// All others match the target in one value but are too large in another, or just miss it.
    private static int[][] hidden() {
        int[][] triplets = new int[300][3];
        for (int i = 0; i < triplets.length; i++) {
            int[] values =
                    i / 3 == 50
                            ? ints(500, 1, 1)
                            : i % 2 == 0 ? ints(500, 501, i + 2) : ints(499, 499, i + 2);
            for (int j = 0; j < 3; j++) {
                triplets[i][(i + j) % 3] = values[j];
            }
        }
        return triplets;
    }

    static void valid(int[][] triplets, int[] target) {
        require(
                triplets.length >= 1 && triplets.length <= 100_000,
                "there are 1 to 100,000 triplets");
        for (int[] triplet : triplets) {
            require(triplet.length == 3, "a triplet has three values");
            requireAll(triplet, 1, 1000, "triplets");
        }
        require(target.length == 3, "target has three values");
        requireAll(target, 1, 1000, "target");
    }
}
