class Solution {
public:
    void wallsAndGates(vector<vector<int>>& rooms) {
        constexpr int EMPTY = INT_MAX;
        constexpr int STEPS[4][2] = {{1, 0}, {-1, 0}, {0, 1}, {0, -1}};
        int rows = ssize(rooms);
        int columns = ssize(rooms[0]);
        queue<pair<int, int>> cells;
        for (int r = 0; r < rows; r++) {
            for (int c = 0; c < columns; c++) {
                if (rooms[r][c] == 0) {
                    cells.emplace(r, c);
                }
            }
        }
        while (!cells.empty()) {
            auto [row, column] = cells.front();
            cells.pop();
            for (auto [dr, dc] : STEPS) {
                int r = row + dr;
                int c = column + dc;
                if (r >= 0 && r < rows && c >= 0 && c < columns && rooms[r][c] == EMPTY) {
                    rooms[r][c] = rooms[row][column] + 1;
                    cells.emplace(r, c);
                }
            }
        }
    }
};
