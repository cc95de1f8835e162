// Wrong: uses the largest integer for an unknown distance, which overflows when it adds 1.
class Solution {
    private static final int FAR = Integer.MAX_VALUE;

    int[][] updateMatrix(int[][] mat) {
        int rows = mat.length;
        int columns = mat[0].length;
        for (int r = 0; r < rows; r++) {
            for (int c = 0; c < columns; c++) {
                int up = r > 0 ? mat[r - 1][c] : FAR;
                int left = c > 0 ? mat[r][c - 1] : FAR;
                mat[r][c] = mat[r][c] == 0 ? 0 : Math.min(up, left) + 1;
            }
        }
        for (int r = rows - 1; r >= 0; r--) {
            for (int c = columns - 1; c >= 0; c--) {
                int down = r + 1 < rows ? mat[r + 1][c] : FAR;
                int right = c + 1 < columns ? mat[r][c + 1] : FAR;
                mat[r][c] = Math.min(mat[r][c], Math.min(down, right) + 1);
            }
        }
        return mat;
    }
}
