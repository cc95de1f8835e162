import java.util.ArrayList;
import java.util.List;

// Wrong: lets a path use the same cell twice.
class Solution {
    List<String> findWords(String[] board, String[] words) {
        List<String> found = new ArrayList<>();
        for (String word : words) {
            boolean spelled = false;
            for (int row = 0; row < board.length; row++) {
                for (int column = 0; column < board[0].length(); column++) {
                    spelled |= spells(board, row, column, word);
                }
            }
            if (spelled) {
                found.add(word);
            }
        }
        return found;
    }

    private static boolean spells(String[] board, int row, int column, String rest) {
        if (rest.isEmpty()) {
            return true;
        }
        if (row < 0
                || row == board.length
                || column < 0
                || column == board[0].length()
                || board[row].charAt(column) != rest.charAt(0)) {
            return false;
        }
        String next = rest.substring(1);
        return spells(board, row - 1, column, next)
                || spells(board, row + 1, column, next)
                || spells(board, row, column - 1, next)
                || spells(board, row, column + 1, next);
    }
}
