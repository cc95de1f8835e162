import java.util.HashSet;
import java.util.Set;

// Wrong: can use the same cell more than once.
class Solution {
    boolean exist(String[] board, String word) {
        int columns = board[0].length();
        Set<Integer> ends = new HashSet<>();
        for (int rack = 0; rack < board.length * columns; rack++) {
            if (kind(board, rack) == word.charAt(0)) {
                ends.add(rack);
            }
        }
        for (char letter : word.substring(1).toCharArray()) {
            Set<Integer> next = new HashSet<>();
            for (int rack = 0; rack < board.length * columns; rack++) {
                for (int end : ends) {
                    int apart =
                            Math.abs(end / columns - rack / columns)
                                    + Math.abs(end % columns - rack % columns);
                    if (apart == 1 && kind(board, rack) == letter) {
                        next.add(rack);
                    }
                }
            }
            ends = next;
        }
        return !ends.isEmpty();
    }

    private static char kind(String[] board, int rack) {
        return board[rack / board[0].length()].charAt(rack % board[0].length());
    }
}
