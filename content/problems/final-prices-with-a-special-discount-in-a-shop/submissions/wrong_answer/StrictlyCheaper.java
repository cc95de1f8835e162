// Wrong: only takes a discount from a strictly cheaper item, not from one with the same price.
import java.util.*;

class Solution {
    int[] finalPrices(int[] prices) {
        int[] result = prices.clone();
        Deque<Integer> waiting = new ArrayDeque<>();
        for (int i = 0; i < prices.length; i++) {
            while (!waiting.isEmpty() && prices[waiting.peek()] > prices[i]) {
                result[waiting.pop()] -= prices[i];
            }
            waiting.push(i);
        }
        return result;
    }
}
