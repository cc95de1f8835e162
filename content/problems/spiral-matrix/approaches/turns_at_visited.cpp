class Solution {
public:
    vector<int> spiralOrder(vector<vector<int>>& matrix) {
        int rows = matrix.size();
        int columns = matrix[0].size();
        vector<vector<bool>> visited(rows, vector<bool>(columns));
        vector<int> order;
        int row = 0;
        int column = 0;
        // The direction: how far you go down and to the right in each step.
        int down = 0;
        int right = 1;
        while (ssize(order) < rows * columns) {
            order.push_back(matrix[row][column]);
            visited[row][column] = true;
            int i = row + down;
            int j = column + right;
            bool inside = i >= 0 && i < rows && j >= 0 && j < columns;
            if (!inside || visited[i][j]) {
                int previousDown = down;
                down = right;
                right = -previousDown;
            }
            row += down;
            column += right;
        }
        return order;
    }
};
