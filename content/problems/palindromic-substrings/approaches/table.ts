function countSubstrings(s: string): number {
  const n = s.length;
  // Stays true where first >= last.
  const isPalindrome = Array.from({ length: n }, () => new Array<boolean>(n).fill(true));
  let count = n; // the single letters
  for (let length = 2; length <= n; length++) {
    for (let first = 0; first + length <= n; first++) {
      const last = first + length - 1;
      isPalindrome[first][last] = s[first] === s[last] && isPalindrome[first + 1][last - 1];
      if (isPalindrome[first][last]) count++;
    }
  }
  return count;
}
