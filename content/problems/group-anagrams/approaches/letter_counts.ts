function groupAnagrams(strs: string[]): string[][] {
  const groups = new Map<string, string[]>(); // key: how often each letter occurs
  for (const word of strs) {
    const counts = new Array<number>(26).fill(0);
    for (const letter of word) counts[letter.charCodeAt(0) - "a".charCodeAt(0)]++;
    const key = counts.join(); // an array would be compared by identity
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(word);
  }
  return [...groups.values()];
}
