function characterReplacement(s: string, k: number): number {
  let longest = 0;
  for (const kept of new Set(s)) {
    let replaced = 0;
    let start = 0;
    for (let end = 0; end < s.length; end++) {
      if (s[end] !== kept) replaced++;
      while (replaced > k) {
        if (s[start] !== kept) replaced--;
        start++;
      }
      longest = Math.max(longest, end - start + 1);
    }
  }
  return longest;
}
