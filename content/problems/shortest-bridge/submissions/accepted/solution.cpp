class Solution {
public:
    int shortestBridge(vector<vector<int>>& grid) {
        constexpr int STEPS[4][2] = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};
        int n = ssize(grid);
        int start = 0;
        while (grid[start / n][start % n] == 0) {
            start++;
        }
        vector<bool> seen(n * n);
        seen[start] = true;
        deque<pair<int, int>> queue{{start, 0}};
        while (true) {
            auto [cell, filled] = queue.front();
            queue.pop_front();
            for (auto [dr, dc] : STEPS) {
                int r = cell / n + dr;
                int c = cell % n + dc;
                int next = r * n + c;
                if (r < 0 || r >= n || c < 0 || c >= n || seen[next]) {
                    continue;
                }
                seen[next] = true;
                if (grid[r][c] == 0) {
                    queue.emplace_back(next, filled + 1);
                } else if (filled == 0) { // still on the first island
                    queue.emplace_front(next, 0);
                } else {
                    return filled;
                }
            }
        }
    }
};
