function uniquePaths(rows: number, columns: number): number {
  const paths: number[] = new Array(columns).fill(1); // to each cell of the current row
  for (let row = 1; row < rows; row++) {
    for (let column = 1; column < columns; column++) {
      paths[column] += paths[column - 1];
    }
  }
  return paths[columns - 1];
}
