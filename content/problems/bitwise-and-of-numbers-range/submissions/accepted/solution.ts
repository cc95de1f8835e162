function rangeBitwiseAnd(left: number, right: number): number {
  while (right > left) {
    right &= right - 1; // clears the lowest set bit
  }
  return right;
}
