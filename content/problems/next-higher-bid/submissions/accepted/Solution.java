import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

class Solution {
    int[] nextHigher(int[] bids) {
        int[] result = new int[bids.length];
        Arrays.fill(result, -1);
        Deque<Integer> waiting = new ArrayDeque<>();
        for (int i = 0; i < bids.length; i++) {
            while (!waiting.isEmpty() && bids[waiting.peek()] < bids[i]) {
                result[waiting.pop()] = bids[i];
            }
            waiting.push(i);
        }
        return result;
    }
}
