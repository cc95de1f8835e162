function minCut(s: string): number {
  const n = s.length;
  // fewest[i]: minimum number of palindromes in the first i letters.
  const fewest = new Array<number>(n + 1).fill(0);
  // Whether the text from each start to the current end is a palindrome. Empty text is.
  const palindrome = new Array<boolean>(n + 1).fill(true);
  for (let end = 0; end < n; end++) {
    fewest[end + 1] = n;
    for (let start = 0; start <= end; start++) {
      palindrome[start] = s[start] === s[end] && palindrome[start + 1];
      if (palindrome[start]) fewest[end + 1] = Math.min(fewest[end + 1], fewest[start] + 1);
    }
  }
  return fewest[n] - 1;
}
