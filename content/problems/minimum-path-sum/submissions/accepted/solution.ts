function minPathSum(grid: number[][]): number {
  const best = new Array<number>(grid[0].length).fill(Infinity);
  best[0] = 0;
  for (const row of grid) {
    best[0] += row[0];
    for (let column = 1; column < row.length; column++) {
      best[column] = row[column] + Math.min(best[column], best[column - 1]);
    }
  }
  return best[best.length - 1];
}
