import java.util.Comparator;
import java.util.stream.IntStream;

/// Follow-up: counts in an array with an entry for each value from -10,000 to 10,000.
class Solution {
    int[] topKFrequent(int[] nums, int k) {
        int[] counts = new int[20_001];
        for (int num : nums) {
            counts[num + 10_000]++;
        }
        return IntStream.range(0, counts.length)
                .filter(i -> counts[i] > 0)
                .boxed()
                .sorted(Comparator.comparingInt(i -> -counts[i]))
                .limit(k)
                .mapToInt(i -> i - 10_000)
                .toArray();
    }
}
