import java.util.Comparator;
import java.util.stream.IntStream;

class Solution {
    int[] leaderboard(int[] points, int[] seconds) {
        Comparator<Integer> byPlace =
                Comparator.<Integer>comparingInt(i -> -points[i]).thenComparingInt(i -> seconds[i]);
        // The sort is stable, so tied players stay in order of index.
        return IntStream.range(0, points.length)
                .boxed()
                .sorted(byPlace)
                .mapToInt(Integer::intValue)
                .toArray();
    }
}
