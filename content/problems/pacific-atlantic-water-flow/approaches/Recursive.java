import java.util.ArrayList;
import java.util.List;

class Solution {
    List<List<Integer>> pacificAtlantic(int[][] heights) {
        int rows = heights.length;
        int columns = heights[0].length;
        boolean[][] pacific = new boolean[rows][columns];
        boolean[][] atlantic = new boolean[rows][columns];
        for (int row = 0; row < rows; row++) {
            climb(heights, row, 0, 0, pacific);
            climb(heights, row, columns - 1, 0, atlantic);
        }
        for (int column = 0; column < columns; column++) {
            climb(heights, 0, column, 0, pacific);
            climb(heights, rows - 1, column, 0, atlantic);
        }

        List<List<Integer>> both = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                if (pacific[row][column] && atlantic[row][column]) {
                    both.add(List.of(row, column));
                }
            }
        }
        return both;
    }

    private void climb(int[][] heights, int row, int column, int height, boolean[][] reached) {
        boolean inside =
                row >= 0 && row < heights.length && column >= 0 && column < heights[0].length;
        if (!inside || heights[row][column] < height || reached[row][column]) {
            return;
        }
        reached[row][column] = true;
        climb(heights, row - 1, column, heights[row][column], reached);
        climb(heights, row + 1, column, heights[row][column], reached);
        climb(heights, row, column - 1, heights[row][column], reached);
        climb(heights, row, column + 1, heights[row][column], reached);
    }
}
