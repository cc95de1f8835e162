import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

class Solution {
    int[][] merge(int[][] intervals) {
        int last = 0;
        // Stored sparsely: a billion entries don't fit in memory.
        Map<Integer, Integer> change = new HashMap<>();
        Set<Integer> starts = new HashSet<>();
        for (int[] interval : intervals) {
            int start = interval[0];
            int end = interval[1];
            last = Math.max(last, end);
            change.merge(start, 1, Integer::sum);
            change.merge(end, -1, Integer::sum);
            starts.add(start); // in an interval such as [5, 5], +1 and -1 cancel out
        }

        List<int[]> merged = new ArrayList<>();
        int active = 0;
        for (int point = 0; point <= last; point++) {
            if (active > 0) {
                merged.getLast()[1] = point;
            } else if (starts.contains(point)) {
                merged.add(new int[] {point, point});
            }
            active += change.getOrDefault(point, 0);
        }
        return merged.toArray(int[][]::new);
    }
}
