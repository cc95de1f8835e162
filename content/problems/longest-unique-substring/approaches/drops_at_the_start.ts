function lengthOfLongestSubstring(s: string): number {
  const inRun = new Set<string>();
  let start = 0;
  let longest = 0;
  for (let end = 0; end < s.length; end++) {
    while (inRun.has(s[end])) {
      inRun.delete(s[start]);
      start++;
    }
    inRun.add(s[end]);
    longest = Math.max(longest, end - start + 1);
  }
  return longest;
}
