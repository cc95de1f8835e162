class Solution {
public:
    vector<vector<int>> pacificAtlantic(vector<vector<int>>& heights) {
        int rows = heights.size();
        int columns = heights[0].size();
        auto pacific = uphillFrom(heights, 0, 0);
        auto atlantic = uphillFrom(heights, rows - 1, columns - 1);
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
    // The cells from which water can flow to the coast along this row and this column.
    static vector<vector<bool>> uphillFrom(
            const vector<vector<int>>& heights, int coastRow, int coastColumn) {
        int rows = heights.size();
        int columns = heights[0].size();
        vector<vector<bool>> reached(rows, vector<bool>(columns));
        queue<pair<int, int>> waiting;
        auto reach = [&](int row, int column, int lowest) {
            bool inside = row >= 0 && row < rows && column >= 0 && column < columns;
            if (inside && !reached[row][column] && heights[row][column] >= lowest) {
                reached[row][column] = true;
                waiting.push({row, column});
            }
        };
        for (int row = 0; row < rows; row++) {
            reach(row, coastColumn, 0);
        }
        for (int column = 0; column < columns; column++) {
            reach(coastRow, column, 0);
        }
        while (!waiting.empty()) {
            auto [row, column] = waiting.front();
            waiting.pop();
            int height = heights[row][column];
            reach(row - 1, column, height);
            reach(row + 1, column, height);
            reach(row, column - 1, height);
            reach(row, column + 1, height);
        }
        return reached;
    }
};
