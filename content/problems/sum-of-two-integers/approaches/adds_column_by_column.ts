function getSum(a: number, b: number): number {
  let sum = 0;
  let carry = 0;
  // Bitwise operators work on 32 bits, so the column becomes 0 after 32 shifts.
  for (let column = 1; column !== 0; column <<= 1) {
    const x = a & column;
    const y = b & column;
    sum |= x ^ y ^ carry;
    carry = ((x & y) | (x & carry) | (y & carry)) << 1;
  }
  return sum;
}
