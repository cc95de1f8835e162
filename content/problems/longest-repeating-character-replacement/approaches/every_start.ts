function characterReplacement(s: string, k: number): number {
  let longest = 0;
  for (let start = 0; start < s.length; start++) {
    const counts = new Array<number>(26).fill(0);
    let most = 0;
    for (let end = start; end < s.length; end++) {
      const letter = s.charCodeAt(end) - "A".charCodeAt(0);
      counts[letter]++;
      most = Math.max(most, counts[letter]);
      const length = end - start + 1;
      if (length - most > k) break;
      longest = Math.max(longest, length);
    }
  }
  return longest;
}
