import java.util.Arrays;

class Solution {
    // A cell's index is row * columns + column.
    private int[] parent;
    private int[] size;

    int numIslands(char[][] grid) {
        int rows = grid.length;
        int columns = grid[0].length;
        parent = new int[rows * columns];
        size = new int[rows * columns];
        Arrays.setAll(parent, cell -> cell);
        Arrays.fill(size, 1);

        int land = 0;
        int joins = 0;
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                if (grid[row][column] != '1') {
                    continue;
                }
                land++;
                int cell = row * columns + column;
                if (column + 1 < columns && grid[row][column + 1] == '1' && join(cell, cell + 1)) {
                    joins++;
                }
                if (row + 1 < rows && grid[row + 1][column] == '1' && join(cell, cell + columns)) {
                    joins++;
                }
            }
        }
        return land - joins;
    }

    /// Returns whether the cells were in different groups.
    private boolean join(int cell, int neighbor) {
        int a = root(cell);
        int b = root(neighbor);
        if (a == b) {
            return false;
        }
        int larger = size[a] < size[b] ? b : a;
        int smaller = size[a] < size[b] ? a : b;
        parent[smaller] = larger;
        size[larger] += size[smaller];
        return true;
    }

    private int root(int cell) {
        while (parent[cell] != cell) {
            parent[cell] = parent[parent[cell]]; // path halving
            cell = parent[cell];
        }
        return cell;
    }
}
