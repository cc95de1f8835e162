function longestPalindrome(s: string): string {
  const n = s.length;
  // Stays true where first >= last.
  const isPalindrome = Array.from({ length: n }, () => new Array<boolean>(n).fill(true));
  let longest = s[0];
  for (let length = 2; length <= n; length++) {
    for (let first = 0; first + length <= n; first++) {
      const last = first + length - 1;
      isPalindrome[first][last] = s[first] === s[last] && isPalindrome[first + 1][last - 1];
      if (isPalindrome[first][last] && length > longest.length) longest = s.slice(first, last + 1);
    }
  }
  return longest;
}
