function minDistance(word1: string, word2: string): number {
  // Distances to each prefix of word2.
  const row = Array.from({ length: word2.length + 1 }, (_, j) => j);
  for (let i = 1; i <= word1.length; i++) {
    let diagonal = row[0];
    row[0] = i;
    for (let j = 1; j < row.length; j++) {
      const above = row[j];
      const same = word1[i - 1] === word2[j - 1];
      row[j] = same ? diagonal : 1 + Math.min(diagonal, above, row[j - 1]);
      diagonal = above;
    }
  }
  return row[word2.length];
}
