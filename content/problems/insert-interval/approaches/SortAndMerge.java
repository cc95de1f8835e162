import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

class Solution {
    int[][] insert(int[][] intervals, int[] newInterval) {
        List<int[]> all = new ArrayList<>(Arrays.asList(intervals));
        all.add(newInterval);
        all.sort(Comparator.comparingInt(interval -> interval[0]));

        List<int[]> merged = new ArrayList<>();
        for (int[] interval : all) {
            int start = interval[0];
            int end = interval[1];
            if (!merged.isEmpty() && start <= merged.getLast()[1]) {
                merged.getLast()[1] = Math.max(merged.getLast()[1], end);
            } else {
                merged.add(new int[] {start, end});
            }
        }
        return merged.toArray(int[][]::new);
    }
}
