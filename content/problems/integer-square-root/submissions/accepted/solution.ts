// The smallest number whose square exceeds 2^63 - 1.
const TOO_LARGE = 3_037_000_500n;

function mySqrt(x: number | bigint): number {
  const value = BigInt(x); // a number is only exact up to 2^53
  let low = 0n; // invariant: low * low <= value
  let high = TOO_LARGE; // invariant: high * high > value
  while (high - low > 1n) {
    const mid = (low + high) / 2n;
    if (mid * mid <= value) {
      low = mid;
    } else {
      high = mid;
    }
  }
  return Number(low);
}
