class Solution {
public:
    void rotate(vector<vector<int>>& matrix) {
        reverse(matrix.begin(), matrix.end()); // swaps whole rows
        for (int row = 0; row < ssize(matrix); row++) {
            for (int column = 0; column < row; column++) {
                swap(matrix[row][column], matrix[column][row]);
            }
        }
    }
};
