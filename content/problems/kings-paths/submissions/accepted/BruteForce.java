/// Walks every path to its end.
class Solution {
    long countPaths(int rows, int cols) {
        if (rows == 0 || cols == 0) {
            return 0;
        }
        if (rows == 1 && cols == 1) {
            return 1;
        }
        long straight = countPaths(rows - 1, cols) + countPaths(rows, cols - 1);
        return straight + countPaths(rows - 1, cols - 1);
    }
}
