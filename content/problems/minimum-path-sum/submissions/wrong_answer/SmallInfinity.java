import java.util.Arrays;

// Wrong: uses 10,000 as infinity, although real path sums can be larger.
class Solution {
    int minPathSum(int[][] grid) {
        int[] best = new int[grid[0].length];
        Arrays.fill(best, 10_000);
        best[0] = 0;
        for (int[] row : grid) {
            best[0] += row[0];
            for (int column = 1; column < row.length; column++) {
                best[column] = row[column] + Math.min(best[column], best[column - 1]);
            }
        }
        return best[best.length - 1];
    }
}
