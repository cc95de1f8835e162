function checkInclusion(s1: string, s2: string): boolean {
  const a = "a".charCodeAt(0);
  const left = new Array<number>(26).fill(0); // how many more of each letter the window may contain
  for (let i = 0; i < s1.length; i++) left[s1.charCodeAt(i) - a]++;
  let start = 0;
  for (let end = 0; end < s2.length; end++) {
    const letter = s2.charCodeAt(end) - a;
    left[letter]--;
    while (left[letter] < 0) {
      left[s2.charCodeAt(start) - a]++;
      start++;
    }
    if (end - start + 1 === s1.length) return true;
  }
  return false;
}
