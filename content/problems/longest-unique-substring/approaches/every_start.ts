function lengthOfLongestSubstring(s: string): number {
  let longest = 0;
  for (let start = 0; start < s.length; start++) {
    const seen = new Set<string>();
    for (let end = start; end < s.length; end++) {
      if (seen.has(s[end])) break;
      seen.add(s[end]);
    }
    longest = Math.max(longest, seen.size);
  }
  return longest;
}
