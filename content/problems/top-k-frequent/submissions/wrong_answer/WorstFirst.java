import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

// Wrong: finds the right words, but returns them in reverse order.
class Solution {
    String[] topKFrequent(String[] words, int k) {
        Map<String, Integer> counts = new HashMap<>();
        for (String message : words) {
            counts.merge(message, 1, Integer::sum);
        }
        return counts.keySet().stream()
                .sorted(
                        Comparator.comparingInt((String message) -> counts.get(message))
                                .thenComparing(Comparator.reverseOrder()))
                .skip(counts.size() - k)
                .toArray(String[]::new);
    }
}
