class Solution {
public:
    int maxProfit(vector<int>& prices) {
        // The most cash that you can have after each of the four actions.
        int firstBuy = INT_MIN;
        int firstSale = 0;
        int secondBuy = INT_MIN;
        int secondSale = 0;
        for (int price : prices) {
            firstBuy = max(firstBuy, -price);
            firstSale = max(firstSale, firstBuy + price);
            secondBuy = max(secondBuy, firstSale - price);
            secondSale = max(secondSale, secondBuy + price);
        }
        return secondSale;
    }
};
