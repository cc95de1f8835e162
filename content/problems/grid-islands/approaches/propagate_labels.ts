function numIslands(grid: string[][]): number {
  const land: [number, number][] = [];
  const labels = grid.map((cells) => cells.map(() => 0));
  for (let row = 0; row < grid.length; row++) {
    for (let column = 0; column < grid[row].length; column++) {
      if (grid[row][column] === "1") {
        labels[row][column] = land.length;
        land.push([row, column]);
      }
    }
  }

  let changed = true;
  while (changed) {
    changed = false;
    for (const [row, column] of land) {
      const neighbors = [
        [row - 1, column],
        [row + 1, column],
        [row, column - 1],
        [row, column + 1],
      ];
      for (const [r, c] of neighbors) {
        if (grid[r]?.[c] === "1" && labels[r][c] < labels[row][column]) {
          labels[row][column] = labels[r][c];
          changed = true;
        }
      }
    }
  }
  return new Set(land.map(([row, column]) => labels[row][column])).size;
}
