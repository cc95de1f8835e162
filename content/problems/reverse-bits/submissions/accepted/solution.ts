function reverseBits(n: number): number {
  let reversed = 0;
  for (let i = 0; i < 32; i++) {
    reversed = (reversed << 1) | (n & 1); // appends the lowest bit of n
    n >>>= 1;
  }
  return reversed;
}
