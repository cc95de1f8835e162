function minCost(costs: number[][]): number {
  let best = [0, 0, 0];
  for (const cost of costs) {
    const red = cost[0] + Math.min(best[1], best[2]);
    const blue = cost[1] + Math.min(best[0], best[2]);
    const green = cost[2] + Math.min(best[0], best[1]);
    best = [red, blue, green];
  }
  return Math.min(...best);
}
