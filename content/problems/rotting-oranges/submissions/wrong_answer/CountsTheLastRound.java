import java.util.ArrayList;
import java.util.List;

// Wrong: counts an extra minute at the end, in which nothing rots.
class Solution {
    private static final int FRESH = 1;
    private static final int ROTTEN = 2;
    private static final int[][] STEPS = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};

    private record Cell(int row, int column) {}

    int orangesRotting(int[][] grid) {
        List<Cell> last = new ArrayList<>();
        int fresh = 0;
        for (int row = 0; row < grid.length; row++) {
            for (int column = 0; column < grid[row].length; column++) {
                if (grid[row][column] == ROTTEN) {
                    last.add(new Cell(row, column));
                } else if (grid[row][column] == FRESH) {
                    fresh++;
                }
            }
        }
        int minutes = 0;
        while (!last.isEmpty()) {
            last = rotNeighbors(grid, last);
            fresh -= last.size();
            minutes++;
        }
        return fresh == 0 ? minutes : -1;
    }

    private static List<Cell> rotNeighbors(int[][] grid, List<Cell> last) {
        List<Cell> next = new ArrayList<>();
        for (Cell cell : last) {
            for (int[] step : STEPS) {
                int row = cell.row() + step[0];
                int column = cell.column() + step[1];
                boolean inside =
                        row >= 0 && row < grid.length && column >= 0 && column < grid[row].length;
                if (inside && grid[row][column] == FRESH) {
                    grid[row][column] = ROTTEN;
                    next.add(new Cell(row, column));
                }
            }
        }
        return next;
    }
}
