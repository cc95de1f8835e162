function longestPalindrome(s: string): string {
  const n = s.length;
  const cache = Array.from({ length: n }, () => new Array<boolean | undefined>(n));

  // Whether the characters from `first` to `last` form a palindrome.
  function isPalindrome(first: number, last: number): boolean {
    if (first >= last) return true;
    cache[first][last] ??= s[first] === s[last] && isPalindrome(first + 1, last - 1);
    return cache[first][last];
  }

  let longest = "";
  for (let first = 0; first < n; first++) {
    for (let last = first + longest.length; last < n; last++) {
      if (isPalindrome(first, last)) longest = s.slice(first, last + 1);
    }
  }
  return longest;
}
