function affordableBaskets(prices: number[], budget: number): number[][] {
  const found: number[][] = [];
  const path: number[] = [];

  function explore(start: number, left: number): void {
    found.push([...path]);
    for (let i = start; i < prices.length; i++) {
      if (prices[i] > left) continue; // a later item may still fit
      path.push(prices[i]);
      explore(i + 1, left - prices[i]);
      path.pop();
    }
  }

  explore(0, budget);
  return found;
}
