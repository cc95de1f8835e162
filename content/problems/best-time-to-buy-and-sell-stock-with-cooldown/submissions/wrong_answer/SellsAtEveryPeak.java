// Wrong: greedily sells at every peak, even when the cooldown makes it miss a better trade.
class Solution {
    int maxProfit(int[] prices) {
        int profit = 0;
        int day = 0;
        while (day + 1 < prices.length) {
            if (prices[day + 1] <= prices[day]) {
                day++;
                continue;
            }
            int bought = prices[day];
            while (day + 1 < prices.length && prices[day + 1] > prices[day]) {
                day++;
            }
            profit += prices[day] - bought;
            day += 2;
        }
        return profit;
    }
}
