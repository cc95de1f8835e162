function uniquePaths(m: number, n: number): number {
  const cache = Array.from({ length: m + 1 }, () => new Array<number | undefined>(n + 1));

  // The number of paths to this cell, counting from 1.
  function paths(row: number, column: number): number {
    if (row === 1 || column === 1) return 1;
    cache[row][column] ??= paths(row - 1, column) + paths(row, column - 1);
    return cache[row][column];
  }

  return paths(m, n);
}
