import java.util.ArrayList;
import java.util.List;

// Wrong: doesn't let water flow between cells of equal height.
class Solution {
    List<List<Integer>> pacificAtlantic(int[][] heights) {
        int rows = heights.length;
        int columns = heights[0].length;
        boolean[][] pacific = new boolean[rows][columns];
        boolean[][] atlantic = new boolean[rows][columns];
        for (int row = 0; row < rows; row++) {
            climb(heights, row, 0, -1, pacific);
            climb(heights, row, columns - 1, -1, atlantic);
        }
        for (int column = 0; column < columns; column++) {
            climb(heights, 0, column, -1, pacific);
            climb(heights, rows - 1, column, -1, atlantic);
        }
        List<List<Integer>> cells = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                if (pacific[row][column] && atlantic[row][column]) {
                    cells.add(List.of(row, column));
                }
            }
        }
        return cells;
    }

    private static void climb(int[][] heights, int row, int column, int from, boolean[][] reached) {
        if (row < 0
                || row == heights.length
                || column < 0
                || column == heights[0].length
                || reached[row][column]
                || heights[row][column] <= from) {
            return;
        }
        reached[row][column] = true;
        climb(heights, row - 1, column, heights[row][column], reached);
        climb(heights, row + 1, column, heights[row][column], reached);
        climb(heights, row, column - 1, heights[row][column], reached);
        climb(heights, row, column + 1, heights[row][column], reached);
    }
}
