function largestIsland(grid: number[][]): number {
  const side = grid.length;
  const labels = grid.map(() => new Int32Array(side));
  const sizes = [0]; // label 0 is water

  function neighbors(row: number, col: number): number[][] {
    const cells = [[row - 1, col], [row + 1, col], [row, col - 1], [row, col + 1]];
    return cells.filter(([r, c]) => r >= 0 && r < side && c >= 0 && c < side);
  }

  // Labels an island and returns its size.
  function fill(start: number[], label: number): number {
    const stack = [start];
    let size = 0;
    while (stack.length > 0) {
      const [row, col] = stack.pop()!;
      if (grid[row][col] === 1 && labels[row][col] === 0) {
        labels[row][col] = label;
        size++;
        stack.push(...neighbors(row, col));
      }
    }
    return size;
  }

  function mergedSize(row: number, col: number): number {
    const touching = new Set(neighbors(row, col).map(([r, c]) => labels[r][c]));
    let size = 1;
    for (const label of touching) size += sizes[label];
    return size;
  }

  for (let row = 0; row < side; row++) {
    for (let col = 0; col < side; col++) {
      if (grid[row][col] === 1 && labels[row][col] === 0) {
        sizes.push(fill([row, col], sizes.length));
      }
    }
  }
  let largest = sizes.reduce((a, b) => Math.max(a, b));
  for (let row = 0; row < side; row++) {
    for (let col = 0; col < side; col++) {
      if (grid[row][col] === 0) largest = Math.max(largest, mergedSize(row, col));
    }
  }
  return largest;
}
