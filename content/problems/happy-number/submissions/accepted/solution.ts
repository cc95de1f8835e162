function isHappy(n: number): boolean {
  const seen = new Set<number>();
  while (!seen.has(n)) {
    seen.add(n);
    n = sumOfSquares(n);
  }
  return n === 1;
}

function sumOfSquares(n: number): number {
  let sum = 0;
  for (let rest = n; rest > 0; rest = Math.floor(rest / 10)) {
    const digit = rest % 10;
    sum += digit * digit;
  }
  return sum;
}
