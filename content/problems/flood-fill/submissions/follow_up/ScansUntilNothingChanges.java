// Follow-up: scans the whole image until nothing changes. In a winding corridor, many passes find
// only one more pixel.
class Solution {
    int[][] floodFill(int[][] image, int sr, int sc, int color) {
        int rows = image.length;
        int columns = image[0].length;
        boolean[][] area = new boolean[rows + 2][columns + 2]; // with a margin of 1 on each side
        area[sr + 1][sc + 1] = true;
        boolean changed = true;
        while (changed) {
            changed = false;
            for (int r = 1; r <= rows; r++) {
                for (int c = 1; c <= columns; c++) {
                    boolean nextToArea =
                            area[r - 1][c] || area[r + 1][c] || area[r][c - 1] || area[r][c + 1];
                    if (!area[r][c] && nextToArea && image[r - 1][c - 1] == image[sr][sc]) {
                        area[r][c] = true;
                        changed = true;
                    }
                }
            }
        }
        int[][] filled = new int[rows][columns];
        for (int r = 0; r < rows; r++) {
            for (int c = 0; c < columns; c++) {
                filled[r][c] = area[r + 1][c + 1] ? color : image[r][c];
            }
        }
        return filled;
    }
}
