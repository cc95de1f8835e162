function bestValue(weights: number[], values: number[], capacity: number): number {
  const best = new Float64Array(capacity + 1); // best[c]: the maximum value with capacity c
  for (let i = 0; i < weights.length; i++) {
    // Go down, so that each item is used at most once.
    for (let c = capacity; c >= weights[i]; c--) {
      best[c] = Math.max(best[c], best[c - weights[i]] + values[i]);
    }
  }
  return best[capacity];
}
