class Solution {
    int longestStay(int[] prices, int budget) {
        int left = 0;
        int total = 0;
        int best = 0;
        for (int right = 0; right < prices.length; right++) {
            total += prices[right];
            while (total > budget) {
                total -= prices[left];
                left++;
            }
            best = Math.max(best, right - left + 1);
        }
        return best;
    }
}
