function nQueens(n: number, blocked: number[][]): number {
  // Bitmask of each row's columns that aren't blocked.
  const open = new Array<number>(n).fill((1 << n) - 1);
  for (const [row, column] of blocked) open[row] -= 1 << column;

  // Counts the ways to fill `row` and all rows below it. The masks are the columns attacked
  // from straight above, and along the diagonals that go down to the left and to the right.
  function placements(row: number, down: number, left: number, right: number): number {
    if (row === n) return 1;
    let count = 0;
    let free = open[row] & ~(down | left | right);
    while (free !== 0) {
      const queen = free & -free; // the lowest set bit
      free -= queen;
      count += placements(row + 1, down | queen, (left | queen) >> 1, (right | queen) << 1);
    }
    return count;
  }

  return placements(0, 0, 0, 0);
}
