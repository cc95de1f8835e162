function maxProfit(prices: number[]): number {
  // The most cash that you can have after each of the four actions.
  let firstBuy = -Infinity;
  let firstSale = 0;
  let secondBuy = -Infinity;
  let secondSale = 0;
  for (const price of prices) {
    firstBuy = Math.max(firstBuy, -price);
    firstSale = Math.max(firstSale, firstBuy + price);
    secondBuy = Math.max(secondBuy, firstSale - price);
    secondSale = Math.max(secondSale, secondBuy + price);
  }
  return secondSale;
}
