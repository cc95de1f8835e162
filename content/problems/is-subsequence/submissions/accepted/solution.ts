function isSubsequence(s: string, t: string): boolean {
  let matched = 0;
  for (let i = 0; i < t.length && matched < s.length; i++) {
    if (t[i] === s[matched]) matched++;
  }
  return matched === s.length;
}
