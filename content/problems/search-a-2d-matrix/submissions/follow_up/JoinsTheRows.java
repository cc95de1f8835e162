import java.util.Arrays;

// Follow-up: joins the rows one by one, and copies everything before them each time.
class Solution {
    boolean searchMatrix(int[][] matrix, int target) {
        int[] joined = new int[0];
        for (int[] row : matrix) {
            int length = joined.length;
            joined = Arrays.copyOf(joined, length + row.length);
            System.arraycopy(row, 0, joined, length, row.length);
        }
        return Arrays.binarySearch(joined, target) >= 0;
    }
}
