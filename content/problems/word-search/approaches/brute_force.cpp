class Solution {
public:
    bool exist(vector<vector<char>>& board, string word) {
        // Build all paths of the word's length, and look at their letters only at the end.
        vector<Path> paths;
        for (int row = 0; row < ssize(board); row++) {
            for (int column = 0; column < ssize(board[row]); column++) {
                paths.push_back({Cell(row, column)});
            }
        }
        for (int length = 1; length < ssize(word); length++) {
            paths = extend(board, paths);
        }
        for (const Path& path : paths) {
            string letters;
            for (auto [row, column] : path) {
                letters += board[row][column];
            }
            if (letters == word) {
                return true;
            }
        }
        return false;
    }

private:
    using Cell = pair<int, int>; // row and column
    using Path = vector<Cell>;

    // All paths that are one cell longer.
    static vector<Path> extend(const vector<vector<char>>& board, const vector<Path>& paths) {
        vector<Path> longer;
        for (const Path& path : paths) {
            auto [row, column] = path.back();
            Cell neighbors[] = {
                    {row - 1, column}, {row + 1, column}, {row, column - 1}, {row, column + 1}};
            for (auto [r, c] : neighbors) {
                bool inside = r >= 0 && r < ssize(board) && c >= 0 && c < ssize(board[0]);
                if (inside && !ranges::contains(path, Cell(r, c))) {
                    longer.push_back(path);
                    longer.back().push_back({r, c});
                }
            }
        }
        return longer;
    }
};
