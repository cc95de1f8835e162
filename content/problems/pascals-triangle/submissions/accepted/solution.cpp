class Solution {
public:
    vector<vector<int>> generate(int numRows) {
        vector<vector<int>> triangle(numRows);
        for (int r = 0; r < numRows; r++) {
            triangle[r].assign(r + 1, 1);
            for (int j = 1; j < r; j++) {
                triangle[r][j] = triangle[r - 1][j - 1] + triangle[r - 1][j];
            }
        }
        return triangle;
    }
};
