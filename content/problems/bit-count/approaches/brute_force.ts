function hammingWeight(n: bigint): number {
  const unsigned = n < 0n ? n + 2n ** 64n : n; // two's complement, if n is negative
  return [...unsigned.toString(2)].filter((digit) => digit === "1").length;
}
