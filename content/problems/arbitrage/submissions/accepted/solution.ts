function arbitrage(rates: number[][]): boolean {
  // Logarithms turn products into sums. Negative infinity if there's no trade.
  const gains = rates.map((row) => row.map(Math.log));
  // The best gain of any path that ends here; 0 for the empty path.
  const best = new Array<number>(rates.length).fill(0);
  for (let pass = 0; pass < rates.length; pass++) {
    if (!improvesAny(best, gains)) return false;
  }
  return true; // a path without cycles can't have that many edges
}

function improvesAny(best: number[], gains: number[][]): boolean {
  let improved = false;
  for (let from = 0; from < best.length; from++) {
    for (let to = 0; to < best.length; to++) {
      const through = best[from] + gains[from][to];
      if (through > best[to]) {
        best[to] = through;
        improved = true;
      }
    }
  }
  return improved;
}
