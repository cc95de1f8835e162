function countBits(n: number): number[] {
  const counts = [0];
  for (let i = 1; i <= n; i++) {
    // The count without the last bit, plus the last bit.
    counts.push(counts[i >> 1] + (i & 1));
  }
  return counts;
}
