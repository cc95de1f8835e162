function maxCoins(nums: number[]): number {
  const row = [1, ...nums, 1];
  const n = row.length;
  // For the balloons strictly between two indices.
  const best = Array.from({ length: n }, () => new Array<number>(n).fill(0));
  for (let right = 2; right < n; right++) {
    for (let left = right - 2; left >= 0; left--) {
      for (let last = left + 1; last < right; last++) {
        const coins = row[left] * row[last] * row[right];
        const sides = best[left][last] + best[last][right];
        best[left][right] = Math.max(best[left][right], coins + sides);
      }
    }
  }
  return best[0][n - 1];
}
