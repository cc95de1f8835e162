class Solution {
public:
    vector<string> findWords(vector<vector<char>>& board, vector<string>& words) {
        vector<string> found;
        for (const string& word : words) {
            if (exists(board, word)) {
                found.push_back(word);
            }
        }
        return found;
    }

private:
    static bool exists(vector<vector<char>>& board, string_view word) {
        for (int row = 0; row < ssize(board); row++) {
            for (int column = 0; column < ssize(board[row]); column++) {
                if (spells(board, word, 0, row, column)) {
                    return true;
                }
            }
        }
        return false;
    }

    // Whether a path from this cell spells the word from index i on.
    static bool spells(vector<vector<char>>& board, string_view word, int i, int row, int column) {
        bool inside = row >= 0 && row < ssize(board) && column >= 0 && column < ssize(board[0]);
        if (!inside || board[row][column] != word[i]) {
            return false;
        }
        if (i == ssize(word) - 1) {
            return true;
        }
        board[row][column] = ' '; // so that the path can't use it again
        bool found = spells(board, word, i + 1, row - 1, column)
                || spells(board, word, i + 1, row + 1, column)
                || spells(board, word, i + 1, row, column - 1)
                || spells(board, word, i + 1, row, column + 1);
        board[row][column] = word[i];
        return found;
    }
};
