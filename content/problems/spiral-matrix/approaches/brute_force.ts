function spiralOrder(matrix: number[][]): number[] {
  const order: number[] = [];
  let rest = matrix;
  while (rest.length > 0) {
    for (const value of rest[0]) order.push(value);
    rest = rotate(rest.slice(1));
  }
  return order;
}

// Counterclockwise, so that the last column becomes the first row.
function rotate(matrix: number[][]): number[][] {
  if (matrix.length === 0) return [];
  const rotated: number[][] = [];
  for (let column = matrix[0].length - 1; column >= 0; column--) {
    rotated.push(matrix.map((row) => row[column]));
  }
  return rotated;
}
