class Solution {
public:
    vector<vector<int>> pacificAtlantic(vector<vector<int>>& heights) {
        vector<vector<int>> both;
        for (int row = 0; row < ssize(heights); row++) {
            for (int column = 0; column < ssize(heights[0]); column++) {
                if (reachesBoth(heights, row, column)) {
                    both.push_back({row, column});
                }
            }
        }
        return both;
    }

private:
    static bool reachesBoth(const vector<vector<int>>& heights, int row, int column) {
        int rows = heights.size();
        int columns = heights[0].size();
        vector<vector<bool>> wet(rows, vector<bool>(columns));
        flow(heights, row, column, wet);
        bool pacific = ranges::contains(wet.front(), true);
        bool atlantic = ranges::contains(wet.back(), true);
        for (const auto& cells : wet) {
            pacific = pacific || cells.front();
            atlantic = atlantic || cells.back();
        }
        return pacific && atlantic;
    }

    static void flow(
            const vector<vector<int>>& heights, int row, int column, vector<vector<bool>>& wet) {
        wet[row][column] = true;
        pair<int, int> neighbors[] = {
                {row - 1, column}, {row + 1, column}, {row, column - 1}, {row, column + 1}};
        for (auto [r, c] : neighbors) {
            bool inside = r >= 0 && r < ssize(heights) && c >= 0 && c < ssize(heights[0]);
            if (inside && !wet[r][c] && heights[r][c] <= heights[row][column]) {
                flow(heights, r, c, wet);
            }
        }
    }
};
