function countSubstrings(s: string): number {
  let count = 0;
  for (let start = 0; start < s.length; start++) {
    for (let end = start + 1; end <= s.length; end++) {
      const part = s.slice(start, end);
      if (part === [...part].reverse().join("")) count++;
    }
  }
  return count;
}
