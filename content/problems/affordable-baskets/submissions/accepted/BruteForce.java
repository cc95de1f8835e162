import java.util.ArrayList;
import java.util.List;

/// Builds every subset. Bit i of the mask says whether it holds item i.
class Solution {
    List<List<Integer>> affordableBaskets(int[] prices, int budget) {
        List<List<Integer>> found = new ArrayList<>();
        for (int mask = 0; mask < 1 << prices.length; mask++) {
            List<Integer> basket = new ArrayList<>();
            int total = 0;
            for (int i = 0; i < prices.length; i++) {
                if ((mask >> i & 1) == 1) {
                    basket.add(prices[i]);
                    total += prices[i];
                }
            }
            if (total <= budget) {
                found.add(basket);
            }
        }
        return found;
    }
}
