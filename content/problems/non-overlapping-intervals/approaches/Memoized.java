import java.util.Arrays;
import java.util.Comparator;

class Solution {
    int eraseOverlapIntervals(int[][] intervals) {
        Arrays.sort(intervals, Comparator.comparingInt(interval -> interval[0]));
        return intervals.length - mostKept(intervals, 0, new Integer[intervals.length]);
    }

    /// The maximum number of intervals you can keep from index i on.
    private static int mostKept(int[][] intervals, int i, Integer[] cache) {
        if (i == intervals.length) {
            return 0;
        }
        if (cache[i] == null) {
            int following = firstStartingFrom(intervals, intervals[i][1]);
            int ifSkipped = mostKept(intervals, i + 1, cache);
            int ifKept = 1 + mostKept(intervals, following, cache);
            cache[i] = Math.max(ifSkipped, ifKept);
        }
        return cache[i];
    }

    /// The index of the first interval that starts at or after this point.
    private static int firstStartingFrom(int[][] intervals, int point) {
        int low = 0;
        int high = intervals.length;
        while (low < high) {
            int mid = low + (high - low) / 2;
            if (intervals[mid][0] < point) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        return low;
    }
}
