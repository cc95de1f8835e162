function trailingZeroes(n: number): number {
  let zeros = 0;
  while (n !== 0) {
    n = Math.floor(n / 5); // the multiples of the next power of 5
    zeros += n;
  }
  return zeros;
}
