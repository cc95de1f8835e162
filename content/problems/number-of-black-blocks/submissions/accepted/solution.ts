function countBlackBlocks(m: number, n: number, coordinates: number[][]): number[] {
  const blackCells = new Map<number, number>(); // by top left corner
  for (const [row, column] of coordinates) {
    for (let top = Math.max(row - 1, 0); top <= Math.min(row, m - 2); top++) {
      for (let left = Math.max(column - 1, 0); left <= Math.min(column, n - 2); left++) {
        const corner = top * n + left;
        blackCells.set(corner, (blackCells.get(corner) ?? 0) + 1);
      }
    }
  }
  const counts = [(m - 1) * (n - 1) - blackCells.size, 0, 0, 0, 0];
  for (const black of blackCells.values()) counts[black]++;
  return counts;
}
