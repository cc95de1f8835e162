class Solution {
public:
    long long countPaths(int rows, int cols) {
        vector<long long> previous(cols, 1); // the top row
        for (int row = 1; row < rows; row++) {
            vector<long long> current(cols, 1); // The left column stays 1.
            for (int col = 1; col < cols; col++) {
                current[col] = previous[col] + current[col - 1] + previous[col - 1];
            }
            previous = current;
        }
        return previous[cols - 1];
    }
};
