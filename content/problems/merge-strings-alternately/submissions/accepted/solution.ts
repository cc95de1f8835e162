function mergeAlternately(word1: string, word2: string): string {
  const shared = Math.min(word1.length, word2.length);
  const merged: string[] = [];
  for (let i = 0; i < shared; i++) merged.push(word1[i], word2[i]);
  return merged.join("") + word1.slice(shared) + word2.slice(shared);
}
