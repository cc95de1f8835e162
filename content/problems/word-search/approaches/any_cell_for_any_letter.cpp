class Solution {
public:
    bool exist(vector<vector<char>>& board, string word) {
        vector<Cell> choice;
        return choose(board, word, choice);
    }

private:
    using Cell = pair<int, int>; // row and column

    // Tries every cell for the next letter, and checks nothing until each letter has one.
    static bool choose(const vector<vector<char>>& board, string_view word, vector<Cell>& choice) {
        if (choice.size() == word.size()) {
            return isPathOfWord(board, word, choice);
        }
        for (int row = 0; row < ssize(board); row++) {
            for (int column = 0; column < ssize(board[row]); column++) {
                choice.push_back({row, column});
                if (choose(board, word, choice)) {
                    return true;
                }
                choice.pop_back();
            }
        }
        return false;
    }

    static bool isPathOfWord(
            const vector<vector<char>>& board, string_view word, const vector<Cell>& choice) {
        for (int i = 0; i < ssize(choice); i++) {
            auto [row, column] = choice[i];
            if (board[row][column] != word[i]) {
                return false;
            }
            bool isRepeated = ranges::count(choice, choice[i]) > 1;
            if (isRepeated || (i > 0 && !areAdjacent(choice[i - 1], choice[i]))) {
                return false;
            }
        }
        return true;
    }

    static bool areAdjacent(Cell a, Cell b) {
        return abs(a.first - b.first) + abs(a.second - b.second) == 1;
    }
};
