function numDecodings(s: string): number {
  // The number of ways to decode the digits from index i on.
  function ways(i: number): number {
    if (i === s.length) return 1;
    if (s[i] === "0") return 0;
    let count = ways(i + 1);
    if (i + 1 < s.length && Number(s.slice(i, i + 2)) <= 26) count += ways(i + 2);
    return count;
  }

  return ways(0);
}
