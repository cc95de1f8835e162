import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

class Solution {
    private record Cell(int row, int column) {
        List<Cell> neighbors() {
            return List.of(
                    new Cell(row - 1, column),
                    new Cell(row + 1, column),
                    new Cell(row, column - 1),
                    new Cell(row, column + 1));
        }
    }

    int numIslands(char[][] grid) {
        List<Cell> land = new ArrayList<>();
        Map<Cell, Integer> labels = new HashMap<>();
        for (int row = 0; row < grid.length; row++) {
            for (int column = 0; column < grid[row].length; column++) {
                if (grid[row][column] == '1') {
                    Cell cell = new Cell(row, column);
                    labels.put(cell, land.size());
                    land.add(cell);
                }
            }
        }

        boolean changed = true;
        while (changed) {
            changed = false;
            for (Cell cell : land) {
                for (Cell neighbor : cell.neighbors()) {
                    Integer label = labels.get(neighbor);
                    if (label != null && label < labels.get(cell)) {
                        labels.put(cell, label);
                        changed = true;
                    }
                }
            }
        }
        return new HashSet<>(labels.values()).size();
    }
}
