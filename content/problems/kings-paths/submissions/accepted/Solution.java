class Solution {
    long countPaths(int rows, int cols) {
        long[] previous = new long[cols];
        Arrays.fill(previous, 1); // the top row
        for (int row = 1; row < rows; row++) {
            long[] current = new long[cols];
            current[0] = 1; // the left column
            for (int col = 1; col < cols; col++) {
                current[col] = previous[col] + current[col - 1] + previous[col - 1];
            }
            previous = current;
        }
        return previous[cols - 1];
    }
}
