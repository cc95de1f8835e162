const STEPS = [[1, 0], [-1, 0], [0, 1], [0, -1]];

function maxAreaOfIsland(grid: number[][]): number {
  let largest = 0;
  for (let row = 0; row < grid.length; row++) {
    for (let column = 0; column < grid[row].length; column++) {
      if (grid[row][column] === 1) largest = Math.max(largest, sink(grid, row, column));
    }
  }
  return largest;
}

// Turns an island into water, and returns its area.
function sink(grid: number[][], startRow: number, startColumn: number): number {
  const stack = [[startRow, startColumn]];
  grid[startRow][startColumn] = 0;
  let area = 0;
  while (stack.length > 0) {
    const [row, column] = stack.pop()!;
    area++;
    for (const [dr, dc] of STEPS) {
      const r = row + dr;
      const c = column + dc;
      if (r >= 0 && r < grid.length && c >= 0 && c < grid[r].length && grid[r][c] === 1) {
        grid[r][c] = 0;
        stack.push([r, c]);
      }
    }
  }
  return area;
}
