class Solution {
public:
    int longestIncreasingPath(vector<vector<int>>& matrix) {
        lengths.assign(matrix.size(), vector<int>(matrix[0].size()));
        int longest = 0;
        for (int r = 0; r < ssize(matrix); r++) {
            for (int c = 0; c < ssize(matrix[r]); c++) {
                longest = max(longest, from(matrix, r, c, -1));
            }
        }
        return longest;
    }

private:
    vector<vector<int>> lengths;

    // The longest path from a cell, or 0 if you can't step there from the previous value.
    int from(const vector<vector<int>>& matrix, int r, int c, int previous) {
        bool inside = r >= 0 && r < ssize(matrix) && c >= 0 && c < ssize(matrix[r]);
        if (!inside || matrix[r][c] <= previous) {
            return 0;
        }
        if (lengths[r][c] == 0) {
            int up = from(matrix, r - 1, c, matrix[r][c]);
            int down = from(matrix, r + 1, c, matrix[r][c]);
            int left = from(matrix, r, c - 1, matrix[r][c]);
            int right = from(matrix, r, c + 1, matrix[r][c]);
            lengths[r][c] = 1 + max({up, down, left, right});
        }
        return lengths[r][c];
    }
};
