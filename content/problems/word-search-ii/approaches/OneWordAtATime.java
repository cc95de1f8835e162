import java.util.Arrays;
import java.util.List;

class Solution {
    List<String> findWords(char[][] board, String[] words) {
        return Arrays.stream(words).filter(word -> exists(board, word)).toList();
    }

    private static boolean exists(char[][] board, String word) {
        for (int row = 0; row < board.length; row++) {
            for (int column = 0; column < board[row].length; column++) {
                if (spells(board, word, 0, row, column)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Whether a path from this cell spells the word from index i on.
    private static boolean spells(char[][] board, String word, int i, int row, int column) {
        boolean inside = row >= 0 && row < board.length && column >= 0 && column < board[0].length;
        if (!inside || board[row][column] != word.charAt(i)) {
            return false;
        }
        if (i == word.length() - 1) {
            return true;
        }
        board[row][column] = ' '; // so that the path can't use it again
        boolean found =
                spells(board, word, i + 1, row - 1, column)
                        || spells(board, word, i + 1, row + 1, column)
                        || spells(board, word, i + 1, row, column - 1)
                        || spells(board, word, i + 1, row, column + 1);
        board[row][column] = word.charAt(i);
        return found;
    }
}
