function wordBreak(s: string, wordDict: string[]): boolean {
  // Whether the suffix from index i on can be split into words.
  function splits(i: number): boolean {
    if (i === s.length) return true;
    return wordDict.some((word) => s.startsWith(word, i) && splits(i + word.length));
  }

  return splits(0);
}
