function spiralOrder(matrix: number[][]): number[] {
  const order: number[] = [];
  let top = 0;
  let bottom = matrix.length - 1;
  let left = 0;
  let right = matrix[0].length - 1;
  while (top <= bottom && left <= right) {
    for (let column = left; column <= right; column++) order.push(matrix[top][column]);
    top++;
    for (let row = top; row <= bottom; row++) order.push(matrix[row][right]);
    right--;
    if (top > bottom || left > right) break; // that was the last row or column
    for (let column = right; column >= left; column--) order.push(matrix[bottom][column]);
    bottom--;
    for (let row = bottom; row >= top; row--) order.push(matrix[row][left]);
    left++;
  }
  return order;
}
