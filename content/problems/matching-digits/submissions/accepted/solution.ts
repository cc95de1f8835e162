function maxMatchingSum(first: string, second: string): number {
  const n = second.length;
  let previous = new Array<number>(n + 1).fill(0);
  for (const digit of first) {
    const current = new Array<number>(n + 1).fill(0);
    for (let j = 1; j <= n; j++) {
      if (digit === second[j - 1]) { // keep both
        current[j] = previous[j - 1] + Number(digit);
      } else { // delete one
        current[j] = Math.max(previous[j], current[j - 1]);
      }
    }
    previous = current;
  }
  return previous[n];
}
