function longestCommonSubsequence(text1: string, text2: string): number {
  const n = text1.length;
  const m = text2.length;
  // lcs[i][j]: the LCS length for the prefixes with lengths i and j
  const lcs = Array.from({ length: n + 1 }, () => new Array<number>(m + 1).fill(0));
  for (let i = 1; i <= n; i++) {
    for (let j = 1; j <= m; j++) {
      if (text1[i - 1] === text2[j - 1]) {
        lcs[i][j] = 1 + lcs[i - 1][j - 1];
      } else {
        lcs[i][j] = Math.max(lcs[i - 1][j], lcs[i][j - 1]);
      }
    }
  }
  return lcs[n][m];
}
