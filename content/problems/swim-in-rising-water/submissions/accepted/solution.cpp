class Solution {
public:
    int swimInWater(vector<vector<int>>& grid) {
        constexpr int STEPS[4][2] = {{1, 0}, {-1, 0}, {0, 1}, {0, -1}};
        int last = ssize(grid) - 1;
        unordered_set<int> seen{grid[0][0]}; // heights are distinct, so they identify cells
        using Cell = tuple<int, int, int>; // (height, row, column)
        priority_queue<Cell, vector<Cell>, greater<>> heap;
        heap.emplace(grid[0][0], 0, 0);
        int level = grid[0][0];
        while (true) {
            auto [height, row, column] = heap.top();
            heap.pop();
            level = max(level, height);
            if (row == last && column == last) {
                return level;
            }
            for (auto [dr, dc] : STEPS) {
                int r = row + dr;
                int c = column + dc;
                if (r >= 0 && r <= last && c >= 0 && c <= last && seen.insert(grid[r][c]).second) {
                    heap.emplace(grid[r][c], r, c);
                }
            }
        }
    }
};
