function rotate(matrix: number[][]): void {
  const last = matrix.length - 1;
  for (let row = 0; row < Math.floor(matrix.length / 2); row++) {
    // If the number of rows is odd, the middle column belongs to one of the four parts.
    for (let column = 0; column < Math.ceil(matrix.length / 2); column++) {
      const pixel = matrix[row][column];
      matrix[row][column] = matrix[last - column][row];
      matrix[last - column][row] = matrix[last - row][last - column];
      matrix[last - row][last - column] = matrix[column][last - row];
      matrix[column][last - row] = pixel;
    }
  }
}
