import java.util.ArrayList;
import java.util.List;

// Wrong: ends the merged interval where `newInterval` ends, even if an overlapping interval extends
// further.
class Solution {
    int[][] insert(int[][] intervals, int[] newInterval) {
        List<int[]> merged = new ArrayList<>();
        int start = newInterval[0];
        int end = newInterval[1];
        int i = 0;
        while (i < intervals.length && intervals[i][1] < start) {
            merged.add(intervals[i++]);
        }
        while (i < intervals.length && intervals[i][0] <= end) {
            start = Math.min(start, intervals[i++][0]);
        }
        merged.add(new int[] {start, end});
        while (i < intervals.length) {
            merged.add(intervals[i++]);
        }
        return merged.toArray(int[][]::new);
    }
}
