function countPaths(rows: number, cols: number): number {
  let previous = new Array<number>(cols).fill(1); // the top row
  for (let row = 1; row < rows; row++) {
    const current = new Array<number>(cols).fill(1); // The left column stays 1.
    for (let col = 1; col < cols; col++) {
      current[col] = previous[col] + current[col - 1] + previous[col - 1];
    }
    previous = current;
  }
  return previous[cols - 1];
}
