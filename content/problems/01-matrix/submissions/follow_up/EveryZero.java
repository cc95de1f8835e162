// Follow-up: compares every cell with every zero: n² steps.
class Solution {
    int[][] updateMatrix(int[][] mat) {
        int[][] steps = new int[mat.length][mat[0].length];
        for (int r = 0; r < mat.length; r++) {
            for (int c = 0; c < mat[0].length; c++) {
                steps[r][c] = Integer.MAX_VALUE;
                for (int i = 0; i < mat.length; i++) {
                    for (int j = 0; j < mat[0].length; j++) {
                        if (mat[i][j] == 0) {
                            steps[r][c] = Math.min(steps[r][c], Math.abs(r - i) + Math.abs(c - j));
                        }
                    }
                }
            }
        }
        return steps;
    }
}
