class Solution {
public:
    int minimumTotal(vector<vector<int>>& triangle) {
        vector<int> best(triangle.size() + 1);
        for (int row = ssize(triangle) - 1; row >= 0; row--) {
            for (int j = 0; j <= row; j++) {
                best[j] = triangle[row][j] + min(best[j], best[j + 1]);
            }
        }
        return best[0];
    }
};
