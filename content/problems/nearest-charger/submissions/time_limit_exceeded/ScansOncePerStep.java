import java.util.Arrays;

// Too slow: scans the whole grid once per step, and a winding aisle has about n / 2 steps.
class Solution {
    private static final int[][] MOVES = {{1, 0}, {0, 1}, {-1, 0}, {0, -1}};

    int stepsToCharger(String[] grid) {
        int rows = grid.length;
        int cols = grid[0].length();
        int[][] label = new int[rows][cols];
        for (int[] row : label) {
            Arrays.fill(row, -1);
        }
        label[0][0] = 0;
        int farthest = 0;
        for (int steps = 0; steps <= farthest; steps++) {
            for (int cell = 0; cell < rows * cols; cell++) {
                int row = cell / cols;
                int col = cell % cols;
                if (label[row][col] != steps) {
                    continue;
                }
                if (grid[row].charAt(col) == 'C') {
                    return steps;
                }
                for (int[] move : MOVES) {
                    int r = row + move[0];
                    int c = col + move[1];
                    boolean inside = r >= 0 && r < rows && c >= 0 && c < cols;
                    if (inside && grid[r].charAt(c) != '#' && label[r][c] == -1) {
                        label[r][c] = steps + 1;
                        farthest = steps + 1;
                    }
                }
            }
        }
        return -1;
    }
}
