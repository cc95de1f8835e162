import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;

// Wrong: returns the least frequent values instead of the most frequent.
class Solution {
    int[] topKFrequent(int[] nums, int k) {
        Map<Integer, Integer> counts = new HashMap<>();
        for (int num : nums) {
            counts.merge(num, 1, Integer::sum);
        }
        var heap =
                new PriorityQueue<Integer>(
                        Comparator.comparing(counts::get, Comparator.reverseOrder()));
        for (int num : counts.keySet()) {
            heap.add(num);
            if (heap.size() > k) {
                heap.remove();
            }
        }
        return heap.stream().mapToInt(Integer::intValue).toArray();
    }
}
