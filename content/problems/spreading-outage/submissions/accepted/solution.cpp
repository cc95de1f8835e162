class Solution {
public:
    int minutesToSpread(vector<string>& grid) {
        vector<Place> last; // hosts that went down in the last minute
        int healthy = 0;
        for (int row = 0; row < ssize(grid); row++) {
            for (int column = 0; column < ssize(grid[row]); column++) {
                if (grid[row][column] == 'X') {
                    last.emplace_back(row, column);
                } else if (grid[row][column] == 'H') {
                    healthy++;
                }
            }
        }
        int minutes = 0;
        while (healthy > 0 && !last.empty()) {
            last = takeDownNeighbors(grid, last);
            healthy -= ssize(last);
            minutes++;
        }
        return healthy == 0 ? minutes : -1;
    }

private:
    using Place = pair<int, int>;
    static constexpr int STEPS[4][2] = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};

    static vector<Place> takeDownNeighbors(vector<string>& grid, const vector<Place>& last) {
        vector<Place> next;
        for (auto [row, column] : last) {
            for (auto [dr, dc] : STEPS) {
                int r = row + dr;
                int c = column + dc;
                bool inside = r >= 0 && r < ssize(grid) && c >= 0 && c < ssize(grid[r]);
                if (inside && grid[r][c] == 'H') {
                    grid[r][c] = 'X'; // mark it now, so that it's added only once
                    next.emplace_back(r, c);
                }
            }
        }
        return next;
    }
};
