import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.Collections;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("an empty board", board());
        suite.edge("a single digit", board("447"));
        suite.edge("a valid board without a solution", unsolvable());
        suite.edge("the same digit at both ends of a row", board("005", "085"));
        suite.edge("the same digit at both ends of the last row", board("801", "881"));
        suite.edge("the same digit at both ends of a column", board("009", "809"));
        suite.edge("the same digit at both ends of the last column", board("089", "889"));
        suite.edge("equal neighbors in a row, in different boxes", board("124", "134"));
        suite.edge("equal neighbors in a column, in different boxes", board("214", "314"));
        suite.edge("equal digits that only touch diagonally", board("226", "336"));
        suite.edge("the same digit on a diagonal of the board", board("008", "448", "888"));
        suite.edge("different digits in one row, column, and box", board("001", "012", "103"));
        suite.edge("the same digit in the first and the second row of boxes", board("002", "312"));
        suite.edge("a digit appears nine times", diagonalBoxes());
        for (int box = 0; box < 9; box++) {
            int row = box / 3 * 3;
            int column = box % 3 * 3;
            suite.edge(
                    "equal digits in box " + (box + 1),
                    board("" + row + (column + 2) + 3, "" + (row + 2) + column + 3));
        }
        suite.edge("only fives", input((Object) "555555555 ".repeat(9).split(" ")));
        suite.edge("the same digit three times in a box", board("337", "447", "557"));
        suite.random("a few digits", 40, r -> input((Object) any(r, r.between(2, 12))));
        suite.random("valid boards", 30, r -> input((Object) solved(r, r.between(0, 81))));
        suite.random("one digit is changed", 40, Tests::changed);
        suite.random("only two digits, equal and close", 60, Tests::pair);
        suite.random("full, with two rows exchanged", 15, Tests::exchangedRows);
        suite.random("full, with two neighbors exchanged", 20, Tests::exchangedNeighbors);
        suite.random("full, and all sums are 45", 20, Tests::rightSums);
        suite.scale(
                "valid boards with n digits",
                doubling(5, 5),
                (r, n) -> input((Object) solved(r, n)));
    }

    /// Cells written as row, column, and digit, such as "085".
    private static Input board(String... cells) {
        char[][] board = empty();
        for (String cell : cells) {
            board[cell.charAt(0) - '0'][cell.charAt(1) - '0'] = cell.charAt(2);
        }
        return input((Object) rows(board));
    }

    /// The last cell of the first row would have to be a 9, but there's one in its column.
    private static Input unsolvable() {
        return board("001", "012", "023", "034", "045", "056", "067", "078", "589");
    }

    private static Input diagonalBoxes() {
        return board("001", "131", "261", "311", "441", "571", "621", "751", "881");
    }

    private static String[] any(Rand r, int digits) {
        char[][] board = empty();
        for (int i = 0; i < digits; i++) {
            board[r.between(0, 8)][r.between(0, 8)] = (char) r.between('1', '9');
        }
        return rows(board);
    }

    private static Input changed(Rand r) {
        String[] rows = solved(r, r.between(10, 81));
        char[][] board = Arrays.stream(rows).map(String::toCharArray).toArray(char[][]::new);
        board[r.between(0, 8)][r.between(0, 8)] = (char) r.between('1', '9');
        return input((Object) rows(board));
    }

    /// A solved board of which `digits` digits are left.
    private static String[] solved(Rand r, int digits) {
        int[] names = r.permutation(9);
        int[] rows = shuffledInThrees(r);
        int[] columns = shuffledInThrees(r);
        char[][] board = empty();
        for (int cell : Arrays.copyOf(r.permutation(81), digits)) {
            int row = rows[cell / 9];
            int column = columns[cell % 9];
            board[cell / 9][cell % 9] = (char) ('1' + names[(3 * row + row / 3 + column) % 9]);
        }
        return rows(board);
    }

    /// 0 to 8. Each three that belong to the same boxes stay together.
    private static int[] shuffledInThrees(Rand r) {
        return IntStream.of(r.permutation(3))
                .flatMap(three -> IntStream.of(r.permutation(3)).map(i -> 3 * three + i))
                .toArray();
    }

    private static char[][] empty() {
        char[][] board = new char[9][9];
        for (char[] row : board) {
            Arrays.fill(row, '.');
        }
        return board;
    }

    private static String[] rows(char[][] board) {
        return Arrays.stream(board).map(String::new).toArray(String[]::new);
    }

    private static Input pair(Rand r) {
        int row = r.between(0, 6);
        int column = r.between(0, 6);
        int digit = r.between(1, 9);
        int[] rows = r.distinctInts(2, row, row + 2);
        int[] columns = r.distinctInts(2, column, column + 2);
        return board("" + rows[0] + columns[0] + digit, "" + rows[1] + columns[1] + digit);
    }

    /// Only boxes can have a digit twice.
    private static Input exchangedRows(Rand r) {
        String[] board = solved(r, 81);
        Collections.swap(Arrays.asList(board), r.between(0, 5), r.between(6, 8));
        return input((Object) board);
    }

    /// Both are in one box, so only columns or only rows have a digit twice.
    private static Input exchangedNeighbors(Rand r) {
        char[][] board = full(r);
        int row = 3 * r.between(0, 2) + r.between(0, 1);
        int column = 3 * r.between(0, 2) + r.between(0, 1);
        int down = r.between(0, 1);
        char kept = board[row][column];
        board[row][column] = board[row + down][column + 1 - down];
        board[row + down][column + 1 - down] = kept;
        return input((Object) rows(board));
    }

    /// In a square within one box, two digits grow by 1 and two shrink by 1.
    private static Input rightSums(Rand r) {
        while (true) {
            char[][] board = full(r);
            int row = 3 * r.between(0, 2);
            int column = 3 * r.between(0, 2);
            board[row][column]++;
            board[row][column + 1]--;
            board[row + 1][column]--;
            board[row + 1][column + 1]++;
            if (String.join("", rows(board)).matches("[1-9]+")) {
                return input((Object) rows(board));
            }
        }
    }

    private static char[][] full(Rand r) {
        return Arrays.stream(solved(r, 81)).map(String::toCharArray).toArray(char[][]::new);
    }

    static void valid(String[] board) {
        require(board.length == 9, "board has 9 rows, not " + board.length);
        for (String row : board) {
            require(row.matches("[1-9.]{9}"), "a row has 9 digits or dots, unlike '" + row + "'");
        }
    }
}
