class Solution {
public:
    int uniquePaths(int m, int n) {
        vector<vector<int>> cache(m + 1, vector<int>(n + 1));
        return paths(m, n, cache);
    }

private:
    // The number of paths to this cell, counting from 1.
    static int paths(int row, int column, vector<vector<int>>& cache) {
        if (row == 1 || column == 1) {
            return 1;
        }
        if (cache[row][column] == 0) { // not computed yet: every cell has a path
            cache[row][column] = paths(row - 1, column, cache) + paths(row, column - 1, cache);
        }
        return cache[row][column];
    }
};
