import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIDE_MAX = 400;

    @Override
    public void define(Suite suite) {
        mesh(suite, "a single core", ".");
        mesh(suite, "a single core that is switched off", "#");
        mesh(suite, "one row", ".....");
        mesh(suite, "one column", ".", ".", ".", ".");
        mesh(suite, "one row with a gap", "..#..");
        mesh(suite, "one column with a gap", ".", "#", ".");
        mesh(suite, "the first core is switched off", "#.", "..");
        mesh(suite, "the last core is switched off", "..", ".#");
        mesh(suite, "the first of two cores is switched off", "#.");
        mesh(suite, "the last of two cores is switched off", ".#");
        mesh(suite, "only diagonal hops would help", ".#", "#.");
        mesh(suite, "two ways of the same length", "..", "..");
        mesh(suite, "wider than high", ".....", ".....");
        mesh(suite, "higher than wide", "..", "..", "..", "..", "..");
        mesh(suite, "only along the top and the right side", "....", "###.", "###.");
        mesh(suite, "only along the left side and the bottom", ".###", ".###", "....");
        mesh(suite, "a hop to the left is needed", "...", "##.", "...", ".##", "...");
        mesh(suite, "a hop up is needed", ".#...", ".#.#.", "...#.");
        mesh(
                suite,
                "to the left and up along the edges",
                "..........",
                "#########.",
                "..........",
                ".#########",
                ".#...#...#",
                ".#.#.#.#.#",
                "...#...#..");
        mesh(
                suite,
                "a way that seems direct is a dead end",
                ".....",
                ".###.",
                ".#.#.",
                ".#.##",
                "...#.");
        mesh(suite, "a dead end beside the way", "...#.", ".#.#.", ".#...", ".###.", "...#.");
        mesh(suite, "the last core is walled in", "....", "..#.", ".#.#", "..#.");
        mesh(suite, "the first core is walled in", ".#..", "#...", "....");
        mesh(
                suite,
                "the short way is hidden behind a long detour",
                "......",
                ".####.",
                ".#..#.",
                ".##.#.",
                ".....#",
                ".###..");
        mesh(
                suite,
                "the way to the right is a detour",
                ".....",
                ".###.",
                ".#...",
                ".#.##",
                ".....");
        mesh(suite, "the way down is a detour", ".....", ".###.", ".#.#.", ".#.#.", "...#.");
        mesh(
                suite,
                "a greedy search takes a detour",
                ".#....",
                "......",
                "....#.",
                "...#..",
                "#.##.#",
                "..#..#",
                "......");
        mesh(suite, "the longest row", ".".repeat(SIDE_MAX));
        mesh(suite, "the longest column", ".".repeat(SIDE_MAX).split(""));
        suite.random("small meshes", 60, r -> scattered(r, 4, 0.3));
        suite.random("narrow meshes", 20, r -> narrow(r));
        suite.random("larger meshes", 20, r -> scattered(r, 7, 0.4));
        suite.random(
                "mazes with a few loops", 40, r -> maze(r, r.between(3, 12), r.between(3, 12)));
        suite.scale("winding corridor", sizesUpTo(70_400), (r, n) -> winding(n));
        suite.scale("open mesh", sizesUpTo(51_200), Tests::open);
        suite.extreme("a corridor that winds up and down", upAndDown(61));
        suite.extreme("a way of almost 80,000 hops", winding(399 * 399));
    }

    private static void mesh(Suite suite, String reason, String... rows) {
        suite.edge(reason, (Object) rows);
    }

    private static Input scattered(Rand r, int sideMax, double off) {
        int columns = r.between(2, sideMax);
        String[] mesh = new String[r.between(2, sideMax)];
        for (int row = 0; row < mesh.length; row++) {
            mesh[row] = row(r, columns, off);
        }
        if (r.chance(0.9)) {
            mesh[0] = "." + mesh[0].substring(1);
            mesh[mesh.length - 1] = mesh[mesh.length - 1].substring(1) + ".";
        }
        return input((Object) mesh);
    }

    private static Input narrow(Rand r) {
        int length = r.between(1, 8);
        int width = r.between(1, 2);
        boolean lying = r.chance(0.5);
        String[] mesh = new String[lying ? width : length];
        for (int row = 0; row < mesh.length; row++) {
            mesh[row] = row(r, lying ? length : width, 0.1);
        }
        return input((Object) mesh);
    }

    private static String row(Rand r, int columns, double off) {
        var row = new StringBuilder();
        for (int column = 0; column < columns; column++) {
            row.append(r.chance(off) ? '#' : '.');
        }
        return row.toString();
    }

    /// About n cores. Every other row is a wall with one gap, now at its right end, now at its
    /// left.
    private static Input winding(int n) {
        int side = (int) Math.sqrt(n);
        String[] mesh = new String[side / 4 * 4 + 1];
        for (int row = 0; row < mesh.length; row++) {
            String wall = "#".repeat(side - 1);
            mesh[row] =
                    switch (row % 4) {
                        case 1 -> wall + ".";
                        case 3 -> "." + wall;
                        default -> ".".repeat(side);
                    };
        }
        return input((Object) mesh);
    }

    /// About n cores, of which one in twenty is switched off.
    private static Input open(Rand r, int n) {
        int side = (int) Math.sqrt(n);
        String[] mesh = new String[side];
        for (int row = 0; row < side; row++) {
            mesh[row] = row(r, side, 0.05);
        }
        mesh[0] = ".".repeat(side);
        for (int row = 0; row < side; row++) {
            mesh[row] = mesh[row].substring(0, side - 1) + ".";
        }
        return input((Object) mesh);
    }

    /// Rooms in every other row and column, joined by a tree of doors and a few more.
    private static Input maze(Rand r, int rows, int columns) {
        char[][] mesh = new char[2 * rows - 1][];
        Arrays.setAll(mesh, row -> "#".repeat(2 * columns - 1).toCharArray());
        dig(r, mesh, 0, 0);
        for (int i = r.between(0, 8); i > 0; i--) {
            mesh[r.between(0, 2 * rows - 2)][r.between(0, 2 * columns - 2)] = '.';
        }
        return input((Object) Arrays.stream(mesh).map(String::new).toArray(String[]::new));
    }

    private static void dig(Rand r, char[][] mesh, int row, int column) {
        mesh[row][column] = '.';
        int[] steps = {0, 2, 0, -2, 0};
        for (int way : r.permutation(4)) {
            int y = row + steps[way];
            int x = column + steps[way + 1];
            if (y >= 0 && y < mesh.length && x >= 0 && x < mesh[0].length && mesh[y][x] == '#') {
                mesh[(row + y) / 2][(column + x) / 2] = '.';
                dig(r, mesh, y, x);
            }
        }
    }

    /// @param side one more than a multiple of 4
    private static Input upAndDown(int side) {
        String[] mesh = new String[side];
        Arrays.fill(mesh, ".#.#".repeat(side / 4) + ".");
        mesh[0] = ".#..".repeat(side / 4) + ".";
        mesh[side - 1] = "...#".repeat(side / 4) + ".";
        return input((Object) mesh);
    }

    static void valid(String[] mesh) {
        require(
                mesh.length >= 1 && mesh.length <= SIDE_MAX,
                "mesh has 1 to 400 rows, not " + mesh.length);
        int columns = mesh[0].length();
        require(
                columns >= 1 && columns <= SIDE_MAX,
                "each row of mesh has 1 to 400 characters, not " + columns);
        for (String row : mesh) {
            require(row.length() == columns, "all rows of mesh have the same length");
            require(
                    row.chars().allMatch(core -> core == '.' || core == '#'),
                    "mesh has only the characters . and #");
        }
    }
}
