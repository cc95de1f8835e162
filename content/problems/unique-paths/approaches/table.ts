function uniquePaths(m: number, n: number): number {
  // paths[row][column]: the number of paths to this cell
  const paths = Array.from({ length: m }, () => new Array<number>(n).fill(1));
  for (let row = 1; row < m; row++) {
    for (let column = 1; column < n; column++) {
      paths[row][column] = paths[row - 1][column] + paths[row][column - 1];
    }
  }
  return paths[m - 1][n - 1];
}
