// Wrong: adds up each tile's distance from its goal, ignoring that tiles block each other.
class Solution {
    int slidingPuzzle(int[][] board) {
        int moves = 0;
        for (int row = 0; row < 2; row++) {
            for (int column = 0; column < 3; column++) {
                int home = board[row][column] - 1;
                if (home >= 0) {
                    moves += Math.abs(home / 3 - row) + Math.abs(home % 3 - column);
                }
            }
        }
        return moves;
    }
}
