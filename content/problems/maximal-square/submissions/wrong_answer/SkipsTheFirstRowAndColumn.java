// Wrong: returns 0 when all the ones are in the first row or column.
class Solution {
    int maximalSquare(String[] matrix) {
        int[][] sides = new int[matrix.length][matrix[0].length()];
        int longest = 0;
        for (int r = 0; r < sides.length; r++) {
            for (int c = 0; c < sides[r].length; c++) {
                sides[r][c] = matrix[r].charAt(c) - '0';
                if (r > 0 && c > 0 && sides[r][c] == 1) {
                    sides[r][c] +=
                            Math.min(
                                    sides[r - 1][c - 1],
                                    Math.min(sides[r - 1][c], sides[r][c - 1]));
                    longest = Math.max(longest, sides[r][c]);
                }
            }
        }
        return longest * longest;
    }
}
