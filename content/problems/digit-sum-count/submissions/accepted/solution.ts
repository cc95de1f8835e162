const LENGTHS = 19; // 0 to 18 digits can follow the first of a limit
const SUMS = 163; // 0 to 162

function countNumbers(queries: bigint[][]): bigint[] {
  const counts = countStrings();
  return queries.map(
    ([low, high, sum]) =>
      countBelow(high + 1n, Number(sum), counts) - countBelow(low, Number(sum), counts),
  );
}

// counts[k][s] is the number of strings of k digits with digit sum s.
function countStrings(): bigint[][] {
  const counts = Array.from({ length: LENGTHS }, () => new Array<bigint>(SUMS).fill(0n));
  counts[0][0] = 1n;
  for (let length = 1; length < LENGTHS; length++) {
    for (let sum = 0; sum < SUMS; sum++) {
      for (let digit = 0; digit <= Math.min(9, sum); digit++) {
        counts[length][sum] += counts[length - 1][sum - digit];
      }
    }
  }
  return counts;
}

function countBelow(limit: bigint, sum: number, counts: bigint[][]): bigint {
  const digits = String(limit);
  let count = 0n;
  for (let i = 0; i < digits.length; i++) {
    const digit = Number(digits[i]);
    // If this digit is smaller than the limit's, all following digits are free.
    const free = counts[digits.length - i - 1];
    for (let smaller = 0; smaller < digit && smaller <= sum; smaller++) {
      count += free[sum - smaller];
    }
    sum -= digit;
  }
  return count;
}
