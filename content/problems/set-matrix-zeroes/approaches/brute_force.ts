function setZeroes(matrix: number[][]): void {
  const original = matrix.map((row) => [...row]);
  for (let i = 0; i < matrix.length; i++) {
    for (let j = 0; j < matrix[i].length; j++) {
      if (original[i].includes(0) || original.some((row) => row[j] === 0)) matrix[i][j] = 0;
    }
  }
}
