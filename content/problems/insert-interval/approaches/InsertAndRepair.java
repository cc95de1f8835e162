import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

class Solution {
    int[][] insert(int[][] intervals, int[] newInterval) {
        List<int[]> result = new ArrayList<>(Arrays.asList(intervals));
        int at = 0;
        while (at < result.size() && result.get(at)[0] < newInterval[0]) {
            at++;
        }
        result.add(at, newInterval);

        int i = 1;
        while (i < result.size()) {
            int[] previous = result.get(i - 1);
            int[] interval = result.get(i);
            if (interval[0] <= previous[1]) {
                previous[1] = Math.max(previous[1], interval[1]);
                result.remove(i);
                i = 1; // start over
            } else {
                i++;
            }
        }
        return result.toArray(int[][]::new);
    }
}
