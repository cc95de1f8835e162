function coinChange(coins: number[], amount: number): number {
  const cache = new Map<number, number>();

  function fewest(rest: number): number {
    if (rest === 0) return 0;
    if (cache.has(rest)) return cache.get(rest)!;
    let best = Infinity;
    for (const coin of coins) {
      if (coin <= rest) best = Math.min(best, 1 + fewest(rest - coin));
    }
    cache.set(rest, best);
    return best;
  }

  const answer = fewest(amount);
  return answer === Infinity ? -1 : answer;
}
