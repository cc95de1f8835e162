function hammingWeight(n: bigint): number {
  let count = 0;
  // A bigint has no unsigned shift, so a negative n never reaches 0.
  for (let bit = 0; bit < 64; bit++) {
    count += Number(n & 1n);
    n >>= 1n;
  }
  return count;
}
