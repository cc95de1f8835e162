function lastCheaperDay(prices: number[]): number[] {
  const result: number[] = [];
  const candidates: number[] = [];
  for (let day = 0; day < prices.length; day++) {
    while (candidates.length > 0 && prices[candidates.at(-1)!] >= prices[day]) {
      candidates.pop();
    }
    result.push(candidates.at(-1) ?? -1);
    candidates.push(day);
  }
  return result;
}
