function countSubstrings(s: string): number {
  const n = s.length;
  const cache = Array.from({ length: n }, () => new Array<boolean | undefined>(n));

  // Whether the letters from index first through last form a palindrome.
  function isPalindrome(first: number, last: number): boolean {
    if (first >= last) return true;
    cache[first][last] ??= s[first] === s[last] && isPalindrome(first + 1, last - 1);
    return cache[first][last];
  }

  let count = 0;
  for (let last = 0; last < n; last++) {
    for (let first = 0; first <= last; first++) {
      if (isPalindrome(first, last)) count++;
    }
  }
  return count;
}
