class Solution {
public:
    int maxProfit(vector<int>& prices) {
        int earlier = 0; // best profit two days ago
        int profit = 0; // best profit so far
        int owning = -prices[0]; // best balance with a share
        for (int price : prices) {
            int sold = owning + price;
            owning = max(owning, earlier - price);
            earlier = profit;
            profit = max(profit, sold);
        }
        return profit;
    }
};
