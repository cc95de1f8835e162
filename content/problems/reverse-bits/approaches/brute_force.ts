function reverseBits(n: number): number {
  const padded = n.toString(2).padStart(32, "0");
  return parseInt([...padded].reverse().join(""), 2);
}
