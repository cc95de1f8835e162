class Solution {
public:
    void solve(vector<vector<char>>& board) {
        int rows = ssize(board);
        int columns = ssize(board[0]);
        vector safe(rows, vector<bool>(columns));
        stack<pair<int, int>> cells;
        for (int r = 0; r < rows; r++) {
            for (int c = 0; c < columns; c++) {
                if (r == 0 || r == rows - 1 || c == 0 || c == columns - 1) {
                    cells.emplace(r, c);
                }
            }
        }
        while (!cells.empty()) {
            auto [r, c] = cells.top();
            cells.pop();
            bool inside = r >= 0 && r < rows && c >= 0 && c < columns;
            if (inside && board[r][c] == 'O' && !safe[r][c]) {
                safe[r][c] = true;
                cells.emplace(r + 1, c);
                cells.emplace(r - 1, c);
                cells.emplace(r, c + 1);
                cells.emplace(r, c - 1);
            }
        }
        for (int r = 0; r < rows; r++) {
            for (int c = 0; c < columns; c++) {
                board[r][c] = safe[r][c] ? 'O' : 'X';
            }
        }
    }
};
