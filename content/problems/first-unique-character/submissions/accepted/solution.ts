function firstUniqChar(s: string): number {
  const counts = new Map<string, number>();
  for (const character of s) counts.set(character, (counts.get(character) ?? 0) + 1);
  for (let i = 0; i < s.length; i++) {
    if (counts.get(s[i]) === 1) return i;
  }
  return -1;
}
