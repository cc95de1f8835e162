import java.util.Arrays;

// Wrong: assumes a path never goes up or left.
class Solution {
    int shortestPathBinaryMatrix(int[][] grid) {
        int n = grid.length;
        int[][] best = new int[n + 1][n + 1];
        for (int[] row : best) {
            Arrays.fill(row, n * n + 1);
        }
        best[0][0] = 0;
        for (int r = 0; r < n; r++) {
            for (int c = 0; c < n; c++) {
                if (grid[r][c] == 0) {
                    best[r + 1][c + 1] =
                            1 + Math.min(best[r][c], Math.min(best[r + 1][c], best[r][c + 1]));
                }
            }
        }
        return best[n][n] > n * n ? -1 : best[n][n];
    }
}
