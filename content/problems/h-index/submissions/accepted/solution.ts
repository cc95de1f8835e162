function hIndex(citations: number[]): number {
  const n = citations.length;
  const papersWith = new Array<number>(n + 1).fill(0);
  for (const count of citations) papersWith[Math.min(count, n)]++;
  let h = n;
  let papers = papersWith[n]; // with at least h citations
  while (papers < h) {
    h--;
    papers += papersWith[h];
  }
  return h;
}
