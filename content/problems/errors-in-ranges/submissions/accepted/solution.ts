function countErrors(codes: number[], queries: number[][]): number[] {
  const before = [0]; // errors before each index
  for (let i = 0; i < codes.length; i++) {
    before.push(before[i] + (codes[i] >= 500 ? 1 : 0));
  }
  return queries.map(([first, last]) => before[last + 1] - before[first]);
}
