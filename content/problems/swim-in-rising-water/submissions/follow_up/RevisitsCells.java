import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

// Follow-up: uses a plain queue, and revisits a cell whenever its level improves: n² steps.
class Solution {
    private static final int[][] STEPS = {{0, 1}, {1, 0}, {0, -1}, {-1, 0}};

    int swimInWater(int[][] grid) {
        int k = grid.length;
        int[][] levels = new int[k][k];
        for (int[] row : levels) {
            Arrays.fill(row, k * k);
        }
        levels[0][0] = grid[0][0];
        Deque<int[]> queue = new ArrayDeque<>();
        queue.add(new int[] {0, 0});
        while (!queue.isEmpty()) {
            int[] cell = queue.poll();
            for (int[] step : STEPS) {
                int r = cell[0] + step[0];
                int c = cell[1] + step[1];
                if (r >= 0 && c >= 0 && r < k && c < k) {
                    int level = Math.max(levels[cell[0]][cell[1]], grid[r][c]);
                    if (level < levels[r][c]) {
                        levels[r][c] = level;
                        queue.add(new int[] {r, c});
                    }
                }
            }
        }
        return levels[k - 1][k - 1];
    }
}
