function minCostClimbingStairs(cost: number[]): number {
  let previous = 0; // minimum cost to reach position i - 2
  let current = 0; // minimum cost to reach position i - 1
  for (let i = 2; i <= cost.length; i++) {
    const next = Math.min(current + cost[i - 1], previous + cost[i - 2]);
    previous = current;
    current = next;
  }
  return current;
}
