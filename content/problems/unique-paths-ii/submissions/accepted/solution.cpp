class Solution {
public:
    int uniquePathsWithObstacles(vector<vector<int>>& obstacleGrid) {
        int columns = ssize(obstacleGrid[0]);
        // Unsigned, because counts in dead ends can overflow. They never reach the result.
        vector<unsigned> paths(columns);
        paths[0] = 1;
        for (const auto& row : obstacleGrid) {
            for (int column = 0; column < columns; column++) {
                if (row[column] == 1) {
                    paths[column] = 0;
                } else if (column > 0) {
                    paths[column] += paths[column - 1];
                }
            }
        }
        return paths.back();
    }
};
