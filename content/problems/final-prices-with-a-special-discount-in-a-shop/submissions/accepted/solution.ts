function finalPrices(prices: number[]): number[] {
  const result = [...prices];
  const waiting: number[] = [];
  for (let i = 0; i < prices.length; i++) {
    while (waiting.length > 0 && prices[waiting.at(-1)!] >= prices[i]) {
      result[waiting.pop()!] -= prices[i];
    }
    waiting.push(i);
  }
  return result;
}
