class Solution {
public:
    void gameOfLife(vector<vector<int>>& board) {
        for (int row = 0; row < ssize(board); row++) {
            for (int column = 0; column < ssize(board[row]); column++) {
                int neighbors = liveNeighbors(board, row, column);
                if (neighbors == 3 || (neighbors == 2 && board[row][column] == 1)) {
                    board[row][column] |= 2; // the second bit holds the next state
                }
            }
        }
        for (auto& cells : board) {
            for (int& cell : cells) {
                cell >>= 1;
            }
        }
    }

private:
    static int liveNeighbors(const vector<vector<int>>& board, int row, int column) {
        int live = 0;
        for (int r = max(0, row - 1); r <= row + 1 && r < ssize(board); r++) {
            for (int c = max(0, column - 1); c <= column + 1 && c < ssize(board[r]); c++) {
                live += board[r][c] & 1;
            }
        }
        return live - board[row][column];
    }
};
