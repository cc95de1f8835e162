function longestCommonSubsequence(text1: string, text2: string): number {
  // The length of the longest common subsequence of the prefixes with lengths i and j.
  function lcs(i: number, j: number): number {
    if (i === 0 || j === 0) return 0;
    if (text1[i - 1] === text2[j - 1]) return 1 + lcs(i - 1, j - 1);
    return Math.max(lcs(i - 1, j), lcs(i, j - 1));
  }

  return lcs(text1.length, text2.length);
}
