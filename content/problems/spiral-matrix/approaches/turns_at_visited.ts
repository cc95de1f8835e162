function spiralOrder(matrix: number[][]): number[] {
  const rows = matrix.length;
  const columns = matrix[0].length;
  const visited = matrix.map(() => new Array<boolean>(columns).fill(false));
  const order: number[] = [];
  let row = 0;
  let column = 0;
  // The direction: how far you go down and to the right in each step.
  let down = 0;
  let right = 1;
  while (order.length < rows * columns) {
    order.push(matrix[row][column]);
    visited[row][column] = true;
    const i = row + down;
    const j = column + right;
    const inside = i >= 0 && i < rows && j >= 0 && j < columns;
    if (!inside || visited[i][j]) [down, right] = [right, -down];
    row += down;
    column += right;
  }
  return order;
}
