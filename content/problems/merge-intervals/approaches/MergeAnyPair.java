import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

class Solution {
    int[][] merge(int[][] intervals) {
        List<int[]> remaining = new ArrayList<>(Arrays.asList(intervals));
        List<int[]> merged = new ArrayList<>();
        while (!remaining.isEmpty()) {
            int[] interval = remaining.removeLast();
            int start = interval[0];
            int end = interval[1];
            int i = 0;
            while (i < remaining.size()) {
                int[] other = remaining.get(i);
                if (other[0] <= end && start <= other[1]) {
                    start = Math.min(start, other[0]);
                    end = Math.max(end, other[1]);
                    remaining.remove(i);
                    i = 0; // the larger interval may now reach others
                } else {
                    i++;
                }
            }
            merged.add(new int[] {start, end});
        }
        return merged.toArray(int[][]::new);
    }
}
