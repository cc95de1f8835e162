import java.util.ArrayList;
import java.util.List;

class Solution {
    List<List<Integer>> affordableBaskets(int[] prices, int budget) {
        List<List<Integer>> found = new ArrayList<>();
        explore(prices, 0, budget, new ArrayList<>(), found);
        return found;
    }

    private void explore(
            int[] prices, int start, int left, List<Integer> path, List<List<Integer>> found) {
        found.add(new ArrayList<>(path));
        for (int i = start; i < prices.length; i++) {
            if (prices[i] > left) {
                continue; // a later item may still fit
            }
            path.add(prices[i]);
            explore(prices, i + 1, left - prices[i], path, found);
            path.removeLast();
        }
    }
}
