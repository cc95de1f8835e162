function nextHigher(bids: number[]): number[] {
  const result = bids.map(() => -1);
  const waiting: number[] = [];
  for (let i = 0; i < bids.length; i++) {
    while (waiting.length > 0 && bids[waiting.at(-1)!] < bids[i]) {
      result[waiting.pop()!] = bids[i];
    }
    waiting.push(i);
  }
  return result;
}
