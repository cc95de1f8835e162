class Solution {
public:
    void rotate(vector<vector<int>>& matrix) {
        int side = matrix.size();
        vector<vector<int>> rotated(side, vector<int>(side));
        for (int row = 0; row < side; row++) {
            for (int column = 0; column < side; column++) {
                rotated[column][side - 1 - row] = matrix[row][column];
            }
        }
        matrix = rotated;
    }
};
