class Solution {
public:
    int maxProfit(vector<int>& prices) {
        vector<int> highest = prices; // highest[day]: the highest price from that day on
        for (int day = ssize(prices) - 2; day >= 0; day--) {
            highest[day] = max(prices[day], highest[day + 1]);
        }
        int best = 0;
        for (int day = 0; day < ssize(prices); day++) {
            best = max(best, highest[day] - prices[day]);
        }
        return best;
    }
};
