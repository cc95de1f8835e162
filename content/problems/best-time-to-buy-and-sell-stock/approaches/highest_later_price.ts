function maxProfit(prices: number[]): number {
  const highest = [...prices]; // highest[day]: the highest price from that day on
  for (let day = prices.length - 2; day >= 0; day--) {
    highest[day] = Math.max(prices[day], highest[day + 1]);
  }
  let best = 0;
  for (let day = 0; day < prices.length; day++) {
    best = Math.max(best, highest[day] - prices[day]);
  }
  return best;
}
