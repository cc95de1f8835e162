function countBits(n: number): number[] {
  // The number of 1 bits in i.
  function count(i: number): number {
    if (i === 0) return 0;
    return count(i >> 1) + (i & 1);
  }

  return Array.from({ length: n + 1 }, (_, i) => count(i));
}
