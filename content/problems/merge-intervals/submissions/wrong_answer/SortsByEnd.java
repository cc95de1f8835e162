import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

// Wrong: merges in order of end instead of start, so a long interval doesn't absorb all the ones it
// covers.
class Solution {
    int[][] merge(int[][] intervals) {
        int[][] byEnd = intervals.clone();
        Arrays.sort(byEnd, Comparator.comparingInt(window -> window[1]));
        List<int[]> merged = new ArrayList<>();
        for (int[] window : byEnd) {
            if (!merged.isEmpty() && window[0] <= merged.getLast()[1]) {
                int[] last = merged.getLast();
                last[0] = Math.min(last[0], window[0]);
                last[1] = window[1];
            } else {
                merged.add(window.clone());
            }
        }
        return merged.toArray(int[][]::new);
    }
}
