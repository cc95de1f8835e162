/// Tries every first night, and stays until the money runs out.
class Solution {
    int longestStay(int[] prices, int budget) {
        int best = 0;
        for (int first = 0; first < prices.length; first++) {
            int total = 0;
            for (int last = first; last < prices.length; last++) {
                total += prices[last];
                if (total > budget) {
                    break;
                }
                best = Math.max(best, last - first + 1);
            }
        }
        return best;
    }
}
