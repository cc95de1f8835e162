function wordBreak(s: string, wordDict: string[]): boolean {
  const cache = new Array<boolean | undefined>(s.length);

  // Whether the suffix from index i on can be split into words.
  function splits(i: number): boolean {
    if (i === s.length) return true;
    cache[i] ??= wordDict.some((word) => s.startsWith(word, i) && splits(i + word.length));
    return cache[i];
  }

  return splits(0);
}
