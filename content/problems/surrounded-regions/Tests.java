import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one O", strings("O"));
        suite.edge("one X", strings("X"));
        suite.edge("one row", strings("OXOOX"));
        suite.edge("one column", strings("X", "O", "X"));
        suite.edge("one surrounded cell", strings("XXX", "XOX", "XXX"));
        suite.edge("only diagonal ways out", strings("OXO", "XOX", "OXO"));
        suite.edge("a way out on the left", strings("XXXX", "OOOX", "XXXX"));
        suite.edge("a way out at the bottom", strings("XXX", "XOX", "XOX", "XOX"));
        suite.edge("a winding way out", strings("XXXXX", "XOOOX", "XOXOX", "XXXOX"));
        suite.random("small boards", 70, r -> board(r, r.between(3, 8), r.between(3, 8), "XO"));
        suite.random("larger boards with a single way out", 40, Tests::oneDoor);
        suite.scale(
                "one huge surrounded region",
                including(40_000, sizesUpTo(90_000)),
                (r, n) -> walled(side(n)));
        suite.scale(
                "many regions",
                including(40_000, sizesUpTo(90_000)),
                (r, n) -> board(r, side(n), side(n), "XXOOO"));
        suite.extreme("a long winding corridor, open at the top", corridor(61, 0));
        suite.extreme("a long winding corridor, open at the bottom", corridor(61, 60));
        suite.extreme("a very wide board", board(Rand.seeded(1), 5, 300, "XO"));
        suite.extreme("a very tall board", board(Rand.seeded(2), 300, 5, "XO"));
        suite.extreme("the largest chessboard", chessboard(300));
        suite.extreme("five rows of 200 cells", board(Rand.seeded(1), 5, 200, "XO"));
        suite.extreme("200 rows of five cells", board(Rand.seeded(2), 200, 5, "XO"));
        suite.extreme("a chessboard of 200 rows", chessboard(200));
    }

    private static int side(int cells) {
        return (int) Math.round(Math.sqrt(cells));
    }

    private static Input board(Rand r, int rows, int columns, String letters) {
        return input((Object) r.words(rows, columns, columns, letters));
    }

    private static Input walled(int side) {
        String[] board = new String[side];
        Arrays.fill(board, "X".repeat(side));
        Arrays.fill(board, 1, side - 1, "X" + "O".repeat(side - 2) + "X");
        return input((Object) board);
    }

    private static Input oneDoor(Rand r) {
        int rows = r.between(7, 16);
        int columns = r.between(7, 16);
        String[] board = new String[rows];
        Arrays.fill(board, "X".repeat(columns));
        for (int row = 1; row < rows - 1; row++) {
            board[row] = "X" + r.word(columns - 2, "XOO") + "X";
        }
        int row = r.chance(0.5) ? r.pick(0, rows - 1) : r.between(1, rows - 2);
        int column = row % (rows - 1) == 0 ? r.between(1, columns - 2) : r.pick(0, columns - 1);
        board[row] = board[row].substring(0, column) + "O" + board[row].substring(column + 1);
        return input((Object) board);
    }

    private static Input corridor(int side, int openRow) {
        String[] board = new String[side];
        for (int row = 0; row < side; row++) {
            if (row % 2 == 1) {
                board[row] = "X" + "O".repeat(side - 2) + "X";
            } else if (row % (side - 1) == 0 && row != openRow) {
                board[row] = "X".repeat(side);
            } else {
                int door = row % 4 == 0 ? 1 : side - 2;
                board[row] = "X".repeat(door) + "O" + "X".repeat(side - 1 - door);
            }
        }
        return input((Object) board);
    }

    private static Input chessboard(int side) {
        String[] board = new String[side];
        Arrays.setAll(board, row -> (row % 2 == 0 ? "XO" : "OX").repeat(side / 2));
        return input((Object) board);
    }

    static void valid(String[] board) {
        require(board.length >= 1 && board.length <= 300, "board has 1 to 300 rows");
        for (String row : board) {
            require(row.matches("[XO]{1,300}"), "a row has 1 to 300 letters, each X or O");
            require(row.length() == board[0].length(), "all rows have the same length");
        }
    }

    static void known(String[] board) {
        require(
                board.length <= 200 && board[0].length() <= 200,
                "What if the board has 300 rows and 300 columns?");
    }
}
