import java.util.Arrays;

class Solution {
    int uniquePaths(int m, int n) {
        int[][] paths = new int[m][n]; // paths[row][column]: the number of paths to this cell
        for (int[] row : paths) {
            Arrays.fill(row, 1);
        }
        for (int row = 1; row < m; row++) {
            for (int column = 1; column < n; column++) {
                paths[row][column] = paths[row - 1][column] + paths[row][column - 1];
            }
        }
        return paths[m - 1][n - 1];
    }
}
