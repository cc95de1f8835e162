class Solution {
public:
    vector<vector<int>> updateMatrix(vector<vector<int>>& mat) {
        constexpr int FAR = 1'000'000;
        int rows = ssize(mat);
        int columns = ssize(mat[0]);
        for (int r = 0; r < rows; r++) {
            for (int c = 0; c < columns; c++) {
                int up = r > 0 ? mat[r - 1][c] : FAR;
                int left = c > 0 ? mat[r][c - 1] : FAR;
                mat[r][c] = mat[r][c] == 0 ? 0 : min(up, left) + 1;
            }
        }
        for (int r = rows - 1; r >= 0; r--) {
            for (int c = columns - 1; c >= 0; c--) {
                int down = r + 1 < rows ? mat[r + 1][c] : FAR;
                int right = c + 1 < columns ? mat[r][c + 1] : FAR;
                mat[r][c] = min(mat[r][c], min(down, right) + 1);
            }
        }
        return mat;
    }
};
