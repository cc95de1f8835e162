class Solution {
public:
    int longestStay(vector<int>& prices, int budget) {
        int left = 0, total = 0, best = 0;
        for (int right = 0; right < ssize(prices); right++) {
            total += prices[right];
            while (total > budget) {
                total -= prices[left];
                left++;
            }
            best = max(best, right - left + 1);
        }
        return best;
    }
};
