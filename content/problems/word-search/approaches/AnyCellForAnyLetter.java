import java.util.ArrayList;
import java.util.List;

class Solution {
    private record Cell(int row, int column) {}

    boolean exist(char[][] board, String word) {
        return choose(board, word, new ArrayList<>());
    }

    /// Tries every cell for the next letter, and checks nothing until each letter has one.
    private static boolean choose(char[][] board, String word, List<Cell> choice) {
        if (choice.size() == word.length()) {
            return isPathOfWord(board, word, choice);
        }
        for (int row = 0; row < board.length; row++) {
            for (int column = 0; column < board[row].length; column++) {
                choice.add(new Cell(row, column));
                if (choose(board, word, choice)) {
                    return true;
                }
                choice.removeLast();
            }
        }
        return false;
    }

    private static boolean isPathOfWord(char[][] board, String word, List<Cell> choice) {
        for (int i = 0; i < choice.size(); i++) {
            Cell cell = choice.get(i);
            if (board[cell.row()][cell.column()] != word.charAt(i)) {
                return false;
            }
            boolean isRepeated = choice.indexOf(cell) < i;
            if (isRepeated || (i > 0 && !areAdjacent(choice.get(i - 1), cell))) {
                return false;
            }
        }
        return true;
    }

    private static boolean areAdjacent(Cell a, Cell b) {
        return Math.abs(a.row() - b.row()) + Math.abs(a.column() - b.column()) == 1;
    }
}
