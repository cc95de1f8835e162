class Solution {
public:
    void setZeroes(vector<vector<int>>& matrix) {
        const vector<vector<int>> original = matrix;
        for (int i = 0; i < ssize(matrix); i++) {
            for (int j = 0; j < ssize(matrix[i]); j++) {
                auto zeroInColumn = [j](const vector<int>& row) { return row[j] == 0; };
                if (ranges::contains(original[i], 0) || ranges::any_of(original, zeroInColumn)) {
                    matrix[i][j] = 0;
                }
            }
        }
    }
};
