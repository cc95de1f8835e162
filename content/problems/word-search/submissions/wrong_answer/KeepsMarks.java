// Wrong: doesn't unmark a cell when it backtracks.
class Solution {
    boolean exist(String[] board, String word) {
        for (int row = 0; row < board.length; row++) {
            for (int column = 0; column < board[0].length(); column++) {
                boolean[][] visited = new boolean[board.length][board[0].length()];
                if (leads(board, row, column, word, 0, visited)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean leads(
            String[] board, int row, int column, String word, int at, boolean[][] visited) {
        if (at == word.length()) {
            return true;
        }
        if (row < 0 || row == board.length || column < 0 || column == board[0].length()) {
            return false;
        }
        if (visited[row][column] || board[row].charAt(column) != word.charAt(at)) {
            return false;
        }
        visited[row][column] = true;
        return leads(board, row - 1, column, word, at + 1, visited)
                || leads(board, row + 1, column, word, at + 1, visited)
                || leads(board, row, column - 1, word, at + 1, visited)
                || leads(board, row, column + 1, word, at + 1, visited);
    }
}
