import java.util.ArrayDeque;
import java.util.Queue;

class Solution {
    private record Visit(int row, int col, int steps) {}

    int stepsToCharger(String[] grid) {
        int rows = grid.length;
        int cols = grid[0].length();
        boolean[][] seen = new boolean[rows][cols];
        seen[0][0] = true;
        Queue<Visit> todo = new ArrayDeque<>();
        todo.add(new Visit(0, 0, 0));
        while (!todo.isEmpty()) {
            Visit visit = todo.remove();
            int row = visit.row();
            int col = visit.col();
            if (grid[row].charAt(col) == 'C') {
                return visit.steps();
            }
            int[][] neighbors = {{row + 1, col}, {row, col + 1}, {row - 1, col}, {row, col - 1}};
            for (int[] neighbor : neighbors) {
                int r = neighbor[0];
                int c = neighbor[1];
                boolean inside = r >= 0 && r < rows && c >= 0 && c < cols;
                if (inside && grid[r].charAt(c) != '#' && !seen[r][c]) {
                    seen[r][c] = true;
                    todo.add(new Visit(r, c, visit.steps() + 1));
                }
            }
        }
        return -1;
    }
}
