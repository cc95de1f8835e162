function searchMatrix(matrix: number[][], target: number): boolean {
  const columns = matrix[0].length;
  const size = matrix.length * columns;
  const at = (i: number) => matrix[Math.floor(i / columns)][i % columns];
  let low = 0;
  let high = size;
  while (low < high) {
    const mid = (low + high) >> 1;
    if (at(mid) < target) low = mid + 1;
    else high = mid;
  }
  return low < size && at(low) === target;
}
