function rotate(matrix: number[][]): void {
  const side = matrix.length;
  const rotated = matrix.map(() => new Array<number>(side).fill(0));
  for (let row = 0; row < side; row++) {
    for (let column = 0; column < side; column++) {
      rotated[column][side - 1 - row] = matrix[row][column];
    }
  }
  for (let row = 0; row < side; row++) matrix[row] = rotated[row];
}
