import java.util.Arrays;

// Wrong: ignores the limit of `k` trades.
class Solution {
    int maxProfit(int k, int[] prices) {
        int[] holding = new int[k + 1];
        int[] sold = new int[k + 1];
        Arrays.fill(holding, Integer.MIN_VALUE);
        for (int price : prices) {
            for (int trade = 1; trade <= k; trade++) {
                holding[trade] = Math.max(holding[trade], sold[trade] - price);
                sold[trade] = Math.max(sold[trade], holding[trade] + price);
            }
        }
        return sold[k];
    }
}
