import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;

// Wrong: keeps the alphabetically later words when several tie for the last spots.
class Solution {
    String[] topKFrequent(String[] words, int k) {
        Map<String, Integer> counts = new HashMap<>();
        for (String message : words) {
            counts.merge(message, 1, Integer::sum);
        }
        var best =
                new PriorityQueue<String>(
                        Comparator.comparingInt((String message) -> counts.get(message))
                                .thenComparing(Comparator.naturalOrder()));
        for (String message : counts.keySet()) {
            best.add(message);
            if (best.size() > k) {
                best.remove();
            }
        }
        return best.stream()
                .sorted(
                        Comparator.comparingInt((String message) -> -counts.get(message))
                                .thenComparing(Comparator.naturalOrder()))
                .toArray(String[]::new);
    }
}
