function maxProfit(prices: number[]): number {
  let earlier = 0; // best profit two days ago
  let profit = 0; // best profit so far
  let owning = -prices[0]; // best balance with a share
  for (const price of prices) {
    const sold = owning + price;
    owning = Math.max(owning, earlier - price);
    earlier = profit;
    profit = Math.max(profit, sold);
  }
  return profit;
}
