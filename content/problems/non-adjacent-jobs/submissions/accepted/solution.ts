function bestTotal(values: number[]): number {
  let previous = 0; // best total without the last slot
  let best = 0; // best total so far
  for (const value of values) {
    const used = previous + value;
    previous = best;
    best = Math.max(best, used);
  }
  return best;
}
