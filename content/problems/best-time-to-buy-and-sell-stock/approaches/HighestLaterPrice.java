class Solution {
    int maxProfit(int[] prices) {
        int[] highest = prices.clone(); // highest[day]: the highest price from that day on
        for (int day = prices.length - 2; day >= 0; day--) {
            highest[day] = Math.max(prices[day], highest[day + 1]);
        }
        int best = 0;
        for (int day = 0; day < prices.length; day++) {
            best = Math.max(best, highest[day] - prices[day]);
        }
        return best;
    }
}
