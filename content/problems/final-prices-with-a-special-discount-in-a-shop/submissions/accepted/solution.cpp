class Solution {
public:
    vector<int> finalPrices(vector<int>& prices) {
        vector<int> result = prices;
        stack<int> waiting;
        for (int i = 0; i < ssize(prices); i++) {
            while (!waiting.empty() && prices[waiting.top()] >= prices[i]) {
                result[waiting.top()] -= prices[i];
                waiting.pop();
            }
            waiting.push(i);
        }
        return result;
    }
};
