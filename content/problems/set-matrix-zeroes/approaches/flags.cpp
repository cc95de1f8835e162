class Solution {
public:
    void setZeroes(vector<vector<int>>& matrix) {
        vector<bool> rows(matrix.size());
        vector<bool> columns(matrix[0].size());
        for (int i = 0; i < ssize(rows); i++) {
            for (int j = 0; j < ssize(columns); j++) {
                if (matrix[i][j] == 0) {
                    rows[i] = true;
                    columns[j] = true;
                }
            }
        }
        for (int i = 0; i < ssize(rows); i++) {
            for (int j = 0; j < ssize(columns); j++) {
                if (rows[i] || columns[j]) {
                    matrix[i][j] = 0;
                }
            }
        }
    }
};
