class Solution {
public:
    int snakesAndLadders(vector<vector<int>>& board) {
        int last = ssize(board) * ssize(board);
        vector<int> moves(last + 1, -1);
        moves[1] = 0;
        queue<int> squares;
        squares.push(1);
        while (!squares.empty()) {
            int square = squares.front();
            squares.pop();
            for (int next = min(square + 6, last); next > square; next--) {
                int end = destination(board, next);
                if (moves[end] == -1) {
                    moves[end] = moves[square] + 1;
                    squares.push(end);
                }
            }
        }
        return moves[last];
    }

private:
    static int destination(const vector<vector<int>>& board, int square) {
        int n = ssize(board);
        int row = (square - 1) / n;
        int offset = (square - 1) % n;
        int column = row % 2 == 0 ? offset : n - 1 - offset;
        int jump = board[n - 1 - row][column];
        return jump == -1 ? square : jump;
    }
};
