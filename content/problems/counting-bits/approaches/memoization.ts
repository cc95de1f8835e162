function countBits(n: number): number[] {
  const cache = new Map<number, number>();

  // The number of 1 bits in i.
  function count(i: number): number {
    if (i === 0) return 0;
    if (!cache.has(i)) cache.set(i, count(i >> 1) + (i & 1));
    return cache.get(i)!;
  }

  return Array.from({ length: n + 1 }, (_, i) => count(i));
}
