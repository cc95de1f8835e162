function numDecodings(s: string): number {
  const n = s.length;
  // ways[i]: the number of ways to decode the digits from index i on
  const ways = new Array<number>(n + 1).fill(0);
  ways[n] = 1;
  for (let i = n - 1; i >= 0; i--) {
    if (s[i] === "0") continue;
    ways[i] = ways[i + 1];
    if (i + 1 < n && Number(s.slice(i, i + 2)) <= 26) ways[i] += ways[i + 2];
  }
  return ways[0];
}
