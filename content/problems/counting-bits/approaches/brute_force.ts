function countBits(n: number): number[] {
  const counts = new Array<number>(n + 1).fill(0);
  for (let i = 0; i <= n; i++) {
    for (let rest = i; rest > 0; rest >>= 1) counts[i] += rest & 1;
  }
  return counts;
}
