function maxWindowSum(values: number[], k: number): number {
  let sum = 0;
  for (let i = 0; i < k; i++) sum += values[i];
  let best = sum;
  for (let i = k; i < values.length; i++) {
    sum += values[i] - values[i - k]; // slide the window by one
    best = Math.max(best, sum);
  }
  return best;
}
