function setZeroes(matrix: number[][]): void {
  const rows = matrix.map((row) => row.includes(0));
  const columns = matrix[0].map((_, j) => matrix.some((row) => row[j] === 0));
  for (let i = 0; i < rows.length; i++) {
    for (let j = 0; j < columns.length; j++) {
      if (rows[i] || columns[j]) matrix[i][j] = 0;
    }
  }
}
