function baseNeg2(n: number): string {
  const digits: number[] = [];
  do {
    const digit = n & 1; // 0 or 1, even if n is negative
    digits.push(digit);
    n = (n - digit) / -2;
  } while (n !== 0);
  return digits.reverse().join("");
}
