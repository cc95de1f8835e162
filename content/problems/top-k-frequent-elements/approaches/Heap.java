import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;

class Solution {
    int[] topKFrequent(int[] nums, int k) {
        Map<Integer, Integer> counts = new HashMap<>();
        for (int num : nums) {
            counts.merge(num, 1, Integer::sum);
        }
        var best = new PriorityQueue<Integer>(Comparator.comparingInt(counts::get));
        for (int num : counts.keySet()) {
            best.add(num);
            if (best.size() > k) {
                best.remove(); // the least frequent one
            }
        }
        return best.stream().mapToInt(Integer::intValue).toArray();
    }
}
