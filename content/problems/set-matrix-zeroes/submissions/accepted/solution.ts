function setZeroes(matrix: number[][]): void {
  const columns = matrix[0].length;
  let clearsFirstColumn = false;
  for (const row of matrix) {
    if (row[0] === 0) clearsFirstColumn = true;
    for (let column = 1; column < columns; column++) {
      if (row[column] === 0) {
        row[0] = 0;
        matrix[0][column] = 0;
      }
    }
  }
  // The first row has the flags of the columns, so it comes last.
  for (let row = matrix.length - 1; row >= 0; row--) {
    for (let column = 1; column < columns; column++) {
      if (matrix[row][0] === 0 || matrix[0][column] === 0) matrix[row][column] = 0;
    }
    if (clearsFirstColumn) matrix[row][0] = 0;
  }
}
