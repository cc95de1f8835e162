function isPalindrome(x: number): boolean {
  if (x < 0 || (x % 10 === 0 && x !== 0)) return false;
  let tail = 0; // the removed digits, reversed
  while (x > tail) {
    tail = tail * 10 + (x % 10);
    x = Math.floor(x / 10);
  }
  return x === tail || x === Math.floor(tail / 10);
}
