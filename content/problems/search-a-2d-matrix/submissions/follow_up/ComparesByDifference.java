// Follow-up: compares by subtraction, which overflows for values that are far apart.
class Solution {
    boolean searchMatrix(int[][] matrix, int target) {
        int columns = matrix[0].length;
        int low = 0;
        int high = matrix.length * columns - 1;
        while (low <= high) {
            int mid = (low + high) / 2;
            int difference = matrix[mid / columns][mid % columns] - target;
            if (difference == 0) {
                return true;
            }
            if (difference < 0) {
                low = mid + 1;
            } else {
                high = mid - 1;
            }
        }
        return false;
    }
}
