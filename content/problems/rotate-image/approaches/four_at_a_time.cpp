class Solution {
public:
    void rotate(vector<vector<int>>& matrix) {
        int last = matrix.size() - 1;
        for (int row = 0; row < ssize(matrix) / 2; row++) {
            // If the number of rows is odd, the middle column belongs to one of the four parts.
            for (int column = 0; column < (ssize(matrix) + 1) / 2; column++) {
                int pixel = matrix[row][column];
                matrix[row][column] = matrix[last - column][row];
                matrix[last - column][row] = matrix[last - row][last - column];
                matrix[last - row][last - column] = matrix[column][last - row];
                matrix[column][last - row] = pixel;
            }
        }
    }
};
