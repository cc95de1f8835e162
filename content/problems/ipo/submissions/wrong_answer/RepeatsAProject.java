import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

// Wrong: can do the same project more than once.
class Solution {
    int findMaximizedCapital(int k, int w, int[] profits, int[] capital) {
        List<Integer> order =
                IntStream.range(0, capital.length)
                        .boxed()
                        .sorted(Comparator.comparingInt(i -> capital[i]))
                        .toList();
        PriorityQueue<Integer> available = new PriorityQueue<>(Comparator.reverseOrder());
        int next = 0;
        for (int round = 0; round < k; round++) {
            while (next < order.size() && capital[order.get(next)] <= w) {
                available.add(profits[order.get(next++)]);
            }
            if (available.isEmpty()) {
                break;
            }
            w += available.peek();
        }
        return w;
    }
}
