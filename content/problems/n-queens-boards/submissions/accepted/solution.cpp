class Solution {
public:
    vector<vector<string>> solveNQueens(int n) {
        rows.assign(n, string(n, '.'));
        columns = rising = falling = vector<bool>(2 * n);
        place(0, n);
        return boards;
    }

private:
    vector<vector<string>> boards;
    vector<string> rows;
    vector<bool> columns;
    vector<bool> rising; // diagonals, by row + column
    vector<bool> falling; // diagonals, by row - column + n

    void place(int row, int n) {
        if (row == n) {
            boards.push_back(rows);
            return;
        }
        for (int column = 0; column < n; column++) {
            if (columns[column] || rising[row + column] || falling[row - column + n]) {
                continue;
            }
            rows[row][column] = 'Q';
            columns[column] = rising[row + column] = falling[row - column + n] = true;
            place(row + 1, n);
            rows[row][column] = '.';
            columns[column] = rising[row + column] = falling[row - column + n] = false;
        }
    }
};
