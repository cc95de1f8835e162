const UNKNOWN = -1;

function longestCommonSubsequence(text1: string, text2: string): number {
  const n = text1.length;
  const m = text2.length;
  const cache = Array.from({ length: n + 1 }, () => new Array<number>(m + 1).fill(UNKNOWN));

  // The length of the longest common subsequence of the prefixes with lengths i and j.
  function lcs(i: number, j: number): number {
    if (i === 0 || j === 0) return 0;
    if (cache[i][j] !== UNKNOWN) return cache[i][j];
    if (text1[i - 1] === text2[j - 1]) {
      cache[i][j] = 1 + lcs(i - 1, j - 1);
    } else {
      cache[i][j] = Math.max(lcs(i - 1, j), lcs(i, j - 1));
    }
    return cache[i][j];
  }

  return lcs(n, m);
}
