const INT_MAX = 2 ** 31 - 1;

function reverse(x: number): number {
  let reversed = 0;
  while (x !== 0) {
    if (Math.abs(reversed) > INT_MAX / 10) return 0;
    reversed = reversed * 10 + (x % 10);
    x = Math.trunc(x / 10);
  }
  return reversed;
}
