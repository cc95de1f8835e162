import java.util.*;

// Wrong: advances past the interval that starts first instead of the one that ends first.
class Solution {
    int[][] intervalIntersection(int[][] first, int[][] second) {
        List<int[]> shared = new ArrayList<>();
        int i = 0;
        int j = 0;
        while (i < first.length && j < second.length) {
            int start = Math.max(first[i][0], second[j][0]);
            int end = Math.min(first[i][1], second[j][1]);
            if (start <= end) {
                shared.add(new int[] {start, end});
            }
            if (first[i][0] < second[j][0]) {
                i++;
            } else {
                j++;
            }
        }
        return shared.toArray(int[][]::new);
    }
}
