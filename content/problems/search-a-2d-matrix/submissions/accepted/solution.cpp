class Solution {
public:
    bool searchMatrix(vector<vector<int>>& matrix, int target) {
        int columns = ssize(matrix[0]);
        int size = ssize(matrix) * columns;
        int low = 0;
        int high = size;
        while (low < high) {
            int mid = low + (high - low) / 2;
            if (matrix[mid / columns][mid % columns] < target) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        return low < size && matrix[low / columns][low % columns] == target;
    }
};
