import java.util.ArrayList;
import java.util.List;

// Wrong: merges `newInterval` only with the first interval it overlaps.
class Solution {
    int[][] insert(int[][] intervals, int[] newInterval) {
        List<int[]> merged = new ArrayList<>();
        boolean placed = false;
        for (int[] window : intervals) {
            if (!placed && window[0] > newInterval[1]) {
                merged.add(newInterval);
                placed = true;
            }
            if (!placed && window[1] >= newInterval[0]) {
                int start = Math.min(window[0], newInterval[0]);
                merged.add(new int[] {start, Math.max(window[1], newInterval[1])});
                placed = true;
            } else {
                merged.add(window);
            }
        }
        if (!placed) {
            merged.add(newInterval);
        }
        return merged.toArray(int[][]::new);
    }
}
