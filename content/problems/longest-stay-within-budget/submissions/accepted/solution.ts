function longestStay(prices: number[], budget: number): number {
  let left = 0;
  let total = 0;
  let best = 0;
  for (let right = 0; right < prices.length; right++) {
    total += prices[right];
    while (total > budget) {
      total -= prices[left];
      left++;
    }
    best = Math.max(best, right - left + 1);
  }
  return best;
}
