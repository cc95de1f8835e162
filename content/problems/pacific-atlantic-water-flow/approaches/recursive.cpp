class Solution {
public:
    vector<vector<int>> pacificAtlantic(vector<vector<int>>& heights) {
        int rows = heights.size();
        int columns = heights[0].size();
        vector<vector<bool>> pacific(rows, vector<bool>(columns));
        vector<vector<bool>> atlantic(rows, vector<bool>(columns));
        for (int row = 0; row < rows; row++) {
            climb(heights, row, 0, 0, pacific);
            climb(heights, row, columns - 1, 0, atlantic);
        }
        for (int column = 0; column < columns; column++) {
            climb(heights, 0, column, 0, pacific);
            climb(heights, rows - 1, column, 0, atlantic);
        }

        vector<vector<int>> both;
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                if (pacific[row][column] && atlantic[row][column]) {
                    both.push_back({row, column});
                }
            }
        }
        return both;
    }

private:
    static void climb(const vector<vector<int>>& heights, int row, int column, int height,
            vector<vector<bool>>& reached) {
        bool inside = row >= 0 && row < ssize(heights) && column >= 0 && column < ssize(heights[0]);
        if (!inside || heights[row][column] < height || reached[row][column]) {
            return;
        }
        reached[row][column] = true;
        climb(heights, row - 1, column, heights[row][column], reached);
        climb(heights, row + 1, column, heights[row][column], reached);
        climb(heights, row, column - 1, heights[row][column], reached);
        climb(heights, row, column + 1, heights[row][column], reached);
    }
};
