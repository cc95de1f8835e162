function totalNQueens(n: number): number {
  return count((1 << n) - 1, 0, 0);
}

function count(columns: number, left: number, right: number): number {
  if (columns === 0) return 1;
  let total = 0;
  let safe = columns & ~(left | right);
  while (safe !== 0) {
    const queen = safe & -safe; // the lowest set bit
    safe ^= queen;
    total += count(columns ^ queen, (left | queen) << 1, (right | queen) >> 1);
  }
  return total;
}
