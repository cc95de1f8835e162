import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one cell", rows(ints(0)));
        suite.edge("the target is highest", rows(ints(0, 1), ints(2, 3)));
        suite.edge("the corners are lowest", rows(ints(0, 3), ints(2, 1)));
        suite.edge("the route turns left", winding(Rand.seeded(1), 5, false));
        suite.edge("the route turns up", winding(Rand.seeded(2), 5, true));
        suite.random("any heights", 60, r -> shuffled(r, r.between(2, 7)));
        suite.random("winding routes", 10, r -> winding(r, r.between(5, 9), r.chance(0.5)));
        suite.random("mazes", 30, r -> maze(r, 2 * r.between(3, 8) + 1));
        suite.scale(
                "a high wall around the target",
                including(2_500, sizesUpTo(40_000)),
                (r, n) -> walled(r, side(n)));
        suite.scale(
                "a winding valley",
                including(2_500, sizesUpTo(40_000)),
                (r, n) -> winding(r, side(n), false));
        suite.scale(
                "longer routes are lower",
                including(2_500, sizesUpTo(40_000)),
                (r, n) -> detours(r, side(n)));
        suite.extreme("a large valley that winds up and down", winding(Rand.seeded(3), 200, true));
        suite.extreme(
                "a valley that winds up and down through 50 columns",
                winding(Rand.seeded(3), 50, true));
    }

    private static int side(int cells) {
        return (int) Math.round(Math.sqrt(cells));
    }

    private static Input shuffled(Rand r, int k) {
        return ranked(r, new int[k][k]);
    }

    /// The start and the target are low, so their heights say nothing about the answer.
    private static Input walled(Rand r, int k) {
        int[][] rank = new int[k][k];
        for (int i = 0; i < k * k; i++) {
            int steps = i / k + i % k;
            rank[i / k][i % k] = steps == 2 * k - 2 ? 0 : steps == 2 * k - 4 ? 2 * k : steps;
        }
        return ranked(r, rank);
    }

    private static Input winding(Rand r, int k, boolean transposed) {
        int[][] rank = new int[k][k];
        for (int row = 1; row < k - 1; row += 2) {
            for (int c = 0; c < k; c++) {
                int gap = row % 4 == 1 ? k - 1 : 0;
                rank[transposed ? c : row][transposed ? row : c] = c == gap ? 0 : 1;
            }
        }
        return ranked(r, rank);
    }

    /// The ridges of a winding valley fall along its way. A search that takes short routes first
    /// finds a slightly lower level for the rest of the grid again and again.
    private static Input detours(Rand r, int k) {
        int[][] rank = new int[k][k];
        for (int row = 1; row < k - 1; row += 2) {
            for (int along = 0; along < k - 1; along++) {
                rank[row][row % 4 == 1 ? along : k - 1 - along] = (k - row) * k - along;
            }
        }
        return ranked(r, rank);
    }

    /// Cells of a lower rank get lower heights. Ties are broken at random.
    private static Input ranked(Rand r, int[][] rank) {
        int k = rank.length;
        List<Integer> cells =
                Arrays.stream(r.permutation(k * k))
                        .boxed()
                        .sorted(Comparator.comparingInt(i -> rank[i / k][i % k]))
                        .toList();
        int[][] grid = new int[k][k];
        for (int height = 0; height < k * k; height++) {
            grid[cells.get(height) / k][cells.get(height) % k] = height;
        }
        return input((Object) grid);
    }

    /// One low route, which turns in all directions and has dead ends.
    private static Input maze(Rand r, int k) {
        int[][] rank = new int[k][k];
        for (int[] row : rank) {
            Arrays.fill(row, 1);
        }
        dig(r, rank, k / 4 * 2, k / 4 * 2);
        return ranked(r, rank);
    }

    private static void dig(Rand r, int[][] rank, int row, int column) {
        int k = rank.length;
        rank[row][column] = 0;
        int[][] steps = {ints(0, 1), ints(1, 0), ints(0, -1), ints(-1, 0)};
        r.shuffle(steps);
        for (int[] step : steps) {
            int y = row + 2 * step[0];
            int x = column + 2 * step[1];
            if (y >= 0 && y < k && x >= 0 && x < k && rank[y][x] == 1) {
                rank[row + step[0]][column + step[1]] = 0;
                dig(r, rank, y, x);
            }
        }
    }

    static void valid(int[][] grid) {
        int k = grid.length;
        require(k >= 1 && k <= 200, "grid has 1 to 200 rows");
        for (int[] row : grid) {
            require(row.length == k, "grid is a square");
            requireAll(row, 0, k * k - 1, "grid");
        }
        require(
                Arrays.stream(grid).flatMapToInt(Arrays::stream).distinct().count() == k * k,
                "each height appears exactly once");
    }

    static void known(int[][] grid) {
        require(grid.length <= 50, "What if the grid has 200 rows and 200 columns?");
    }
}
