// Wrong: keeps the counts in 32 bits, so they overflow.
class Solution {
    long countPaths(int rows, int cols) {
        int[] previous = new int[cols];
        Arrays.fill(previous, 1);
        for (int row = 1; row < rows; row++) {
            int[] current = new int[cols];
            current[0] = 1;
            for (int col = 1; col < cols; col++) {
                current[col] = previous[col] + current[col - 1] + previous[col - 1];
            }
            previous = current;
        }
        return previous[cols - 1];
    }
}
