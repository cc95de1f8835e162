function isOneEditDistance(s: string, t: string): boolean {
  let sEnd = s.length;
  let tEnd = t.length;
  let start = 0;
  while (start < Math.min(sEnd, tEnd) && s[start] === t[start]) start++;
  while (start < Math.min(sEnd, tEnd) && s[sEnd - 1] === t[tEnd - 1]) {
    sEnd--;
    tEnd--;
  }
  return Math.max(sEnd, tEnd) - start === 1;
}
