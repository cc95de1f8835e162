// Wrong: treats a square as uniform whenever its four corners are equal.
class Solution {
    Node construct(int[][] grid) {
        return build(grid, 0, 0, grid.length);
    }

    private Node build(int[][] grid, int row, int col, int size) {
        int bottom = row + size - 1;
        int right = col + size - 1;
        int ones = grid[row][col] + grid[row][right] + grid[bottom][col] + grid[bottom][right];
        if (ones % 4 == 0) {
            return new Node(ones == 4, true);
        }
        int half = size / 2;
        return new Node(
                false,
                false,
                build(grid, row, col, half),
                build(grid, row, col + half, half),
                build(grid, row + half, col, half),
                build(grid, row + half, col + half, half));
    }
}
