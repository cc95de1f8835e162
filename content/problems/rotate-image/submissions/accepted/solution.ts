function rotate(matrix: number[][]): void {
  matrix.reverse(); // swaps whole rows
  for (let row = 0; row < matrix.length; row++) {
    for (let column = 0; column < row; column++) {
      const pixel = matrix[row][column];
      matrix[row][column] = matrix[column][row];
      matrix[column][row] = pixel;
    }
  }
}
