class Solution {
public:
    void setZeroes(vector<vector<int>>& matrix) {
        int columns = matrix[0].size();
        bool clearsFirstColumn = false;
        for (auto& row : matrix) {
            if (row[0] == 0) {
                clearsFirstColumn = true;
            }
            for (int column = 1; column < columns; column++) {
                if (row[column] == 0) {
                    row[0] = 0;
                    matrix[0][column] = 0;
                }
            }
        }
        // The first row has the flags of the columns, so it comes last.
        for (int row = matrix.size() - 1; row >= 0; row--) {
            for (int column = 1; column < columns; column++) {
                if (matrix[row][0] == 0 || matrix[0][column] == 0) {
                    matrix[row][column] = 0;
                }
            }
            if (clearsFirstColumn) {
                matrix[row][0] = 0;
            }
        }
    }
};
