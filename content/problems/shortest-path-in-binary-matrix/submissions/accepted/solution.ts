function shortestPathBinaryMatrix(grid: number[][]): number {
  if (grid[0][0] === 1) return -1;
  const last = grid.length - 1;
  const lengths = grid.map((row) => row.map(() => 0));
  lengths[0][0] = 1;
  const queue = [[0, 0]];
  for (const [row, col] of queue) {
    if (row === last && col === last) return lengths[row][col];
    for (let r = Math.max(0, row - 1); r <= Math.min(last, row + 1); r++) {
      for (let c = Math.max(0, col - 1); c <= Math.min(last, col + 1); c++) {
        if (grid[r][c] === 0 && lengths[r][c] === 0) {
          lengths[r][c] = lengths[row][col] + 1;
          queue.push([r, c]);
        }
      }
    }
  }
  return -1;
}
