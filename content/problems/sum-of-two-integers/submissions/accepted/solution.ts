function getSum(a: number, b: number): number {
  while (b !== 0) {
    const carries = (a & b) << 1;
    a ^= b; // adds all columns without the carries
    b = carries;
  }
  return a;
}
