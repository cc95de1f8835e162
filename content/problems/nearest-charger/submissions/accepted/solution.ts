const MOVES = [[1, 0], [0, 1], [-1, 0], [0, -1]];

function stepsToCharger(grid: string[]): number {
  const rows = grid.length;
  const cols = grid[0].length;
  const seen: boolean[][] = grid.map(() => new Array(cols).fill(false));
  seen[0][0] = true;
  const todo = [[0, 0, 0]];
  // shift() can take O(n), so move an index through the array instead.
  for (let front = 0; front < todo.length; front++) {
    const [row, col, steps] = todo[front];
    if (grid[row][col] === "C") return steps;
    for (const [down, right] of MOVES) {
      const r = row + down;
      const c = col + right;
      const inside = r >= 0 && r < rows && c >= 0 && c < cols;
      if (inside && grid[r][c] !== "#" && !seen[r][c]) {
        seen[r][c] = true;
        todo.push([r, c, steps + 1]);
      }
    }
  }
  return -1;
}
