function mergeStones(stones: number[], k: number): number {
  const n = stones.length;
  if ((n - 1) % (k - 1) !== 0) return -1;
  const prefix = [0];
  for (let i = 0; i < n; i++) prefix.push(prefix[i] + stones[i]);
  // cost[i][j]: minimum cost of merging piles i to j as far as possible.
  const cost = stones.map(() => new Array<number>(n).fill(0));
  for (let length = 2; length <= n; length++) {
    for (let i = 0, j = length - 1; j < n; i++, j++) {
      let best = Infinity;
      // Merge i to middle into one pile.
      for (let middle = i; middle < j; middle += k - 1) {
        best = Math.min(best, cost[i][middle] + cost[middle + 1][j]);
      }
      const becomesOne = (length - 1) % (k - 1) === 0;
      cost[i][j] = becomesOne ? best + prefix[j + 1] - prefix[i] : best;
    }
  }
  return cost[0][n - 1];
}
