class Solution {
public:
    int uniquePaths(int rows, int columns) {
        vector<int> paths(columns, 1); // to each cell of the current row
        for (int row = 1; row < rows; row++) {
            for (int column = 1; column < columns; column++) {
                paths[column] += paths[column - 1];
            }
        }
        return paths.back();
    }
};
