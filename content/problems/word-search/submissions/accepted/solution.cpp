class Solution {
public:
    bool wordSearch(vector<string>& grid, string word) {
        for (int row = 0; row < ssize(grid); row++) {
            for (int column = 0; column < ssize(grid[row]); column++) {
                if (spells(grid, row, column, word)) {
                    return true;
                }
            }
        }
        return false;
    }

private:
    // Whether a path through free cells starts here and spells the rest of the word.
    static bool spells(vector<string>& grid, int row, int column, string_view rest) {
        bool inside = row >= 0 && row < ssize(grid) && column >= 0 && column < ssize(grid[row]);
        if (!inside || grid[row][column] != rest[0]) {
            return false;
        }
        if (rest.size() == 1) {
            return true;
        }
        grid[row][column] = '\0'; // taken
        string_view after = rest.substr(1);
        bool found = spells(grid, row - 1, column, after) || spells(grid, row + 1, column, after)
                || spells(grid, row, column - 1, after) || spells(grid, row, column + 1, after);
        grid[row][column] = rest[0]; // backtrack
        return found;
    }
};
