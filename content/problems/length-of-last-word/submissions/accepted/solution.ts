function lengthOfLastWord(s: string): number {
  let end = s.length - 1;
  while (s[end] === " ") end--;
  let before = end;
  while (before >= 0 && s[before] !== " ") before--;
  return end - before;
}
