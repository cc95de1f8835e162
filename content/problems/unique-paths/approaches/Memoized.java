class Solution {
    int uniquePaths(int m, int n) {
        return paths(m, n, new int[m + 1][n + 1]);
    }

    /// The number of paths to this cell, counting from 1.
    private static int paths(int row, int column, int[][] cache) {
        if (row == 1 || column == 1) {
            return 1;
        }
        if (cache[row][column] == 0) { // not computed yet: every cell has a path
            cache[row][column] = paths(row - 1, column, cache) + paths(row, column - 1, cache);
        }
        return cache[row][column];
    }
}
