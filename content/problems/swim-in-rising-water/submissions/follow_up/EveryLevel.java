// Follow-up: starts a new flood fill for every level: n² steps.
class Solution {
    int swimInWater(int[][] grid) {
        int k = grid.length;
        for (int level = 0; ; level++) {
            boolean[][] seen = new boolean[k][k];
            fill(grid, seen, 0, 0, level);
            if (seen[k - 1][k - 1]) {
                return level;
            }
        }
    }

    private void fill(int[][] grid, boolean[][] seen, int r, int c, int level) {
        boolean inside = r >= 0 && r < grid.length && c >= 0 && c < grid.length;
        if (inside && !seen[r][c] && grid[r][c] <= level) {
            seen[r][c] = true;
            fill(grid, seen, r + 1, c, level);
            fill(grid, seen, r - 1, c, level);
            fill(grid, seen, r, c + 1, level);
            fill(grid, seen, r, c - 1, level);
        }
    }
}
