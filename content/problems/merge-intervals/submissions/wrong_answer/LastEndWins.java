import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

// Wrong: uses the later interval's end when merging, even if the earlier interval extends further.
class Solution {
    int[][] merge(int[][] intervals) {
        int[][] byStart = intervals.clone();
        Arrays.sort(byStart, Comparator.comparingInt(window -> window[0]));
        List<int[]> merged = new ArrayList<>();
        for (int[] window : byStart) {
            if (!merged.isEmpty() && window[0] <= merged.getLast()[1]) {
                merged.getLast()[1] = window[1];
            } else {
                merged.add(window.clone());
            }
        }
        return merged.toArray(int[][]::new);
    }
}
