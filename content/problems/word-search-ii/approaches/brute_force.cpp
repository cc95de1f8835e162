class Solution {
public:
    vector<string> findWords(vector<vector<char>>& board, vector<string>& words) {
        for (const string& word : words) {
            longest = max(longest, word.size());
        }
        for (int row = 0; row < ssize(board); row++) {
            for (int column = 0; column < ssize(board[row]); column++) {
                walk(board, row, column, "");
            }
        }
        vector<string> found;
        for (const string& word : words) {
            if (spelled.contains(word)) {
                found.push_back(word);
            }
        }
        return found;
    }

private:
    size_t longest = 0;
    unordered_set<string> spelled;

    void walk(vector<vector<char>>& board, int row, int column, string letters) {
        bool inside = row >= 0 && row < ssize(board) && column >= 0 && column < ssize(board[0]);
        if (!inside || board[row][column] == ' ') {
            return;
        }
        char letter = board[row][column];
        letters += letter;
        spelled.insert(letters);
        if (letters.size() == longest) {
            return;
        }
        board[row][column] = ' '; // so that the path can't use it again
        walk(board, row - 1, column, letters);
        walk(board, row + 1, column, letters);
        walk(board, row, column - 1, letters);
        walk(board, row, column + 1, letters);
        board[row][column] = letter;
    }
};
