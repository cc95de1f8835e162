function numDistinct(s: string, t: string): number {
  const ways = new Array<number>(t.length + 1).fill(0); // for each prefix of t
  ways[0] = 1;
  for (const letter of s) {
    // From right to left, so that each way uses this letter at most once.
    for (let j = t.length - 1; j >= 0; j--) {
      if (t[j] === letter) ways[j + 1] += ways[j];
    }
  }
  return ways[t.length];
}
