import java.util.ArrayDeque;
import java.util.Deque;

class Solution {
    int[] lastCheaperDay(int[] prices) {
        int[] result = new int[prices.length];
        Deque<Integer> candidates = new ArrayDeque<>();
        for (int day = 0; day < prices.length; day++) {
            while (!candidates.isEmpty() && prices[candidates.peek()] >= prices[day]) {
                candidates.pop();
            }
            result[day] = candidates.isEmpty() ? -1 : candidates.peek();
            candidates.push(day);
        }
        return result;
    }
}
