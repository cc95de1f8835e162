class Solution {
public:
    vector<int> spiralOrder(vector<vector<int>>& matrix) {
        vector<int> order;
        vector<vector<int>> rest = matrix;
        while (!rest.empty()) {
            order.insert(order.end(), rest[0].begin(), rest[0].end());
            rest.erase(rest.begin());
            rest = rotate(rest);
        }
        return order;
    }

private:
    // Counterclockwise, so that the last column becomes the first row.
    static vector<vector<int>> rotate(const vector<vector<int>>& matrix) {
        int rows = matrix.size();
        int columns = matrix.empty() ? 0 : matrix[0].size();
        vector<vector<int>> rotated(columns, vector<int>(rows));
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                rotated[columns - 1 - column][row] = matrix[row][column];
            }
        }
        return rotated;
    }
};
