import java.util.ArrayList;
import java.util.List;

// Follow-up: scans all remaining points for each point of the result: n · k steps.
class Solution {
    int[][] kClosest(int[][] points, int k) {
        List<int[]> left = new ArrayList<>(List.of(points));
        int[][] closest = new int[k][];
        for (int found = 0; found < k; found++) {
            int best = 0;
            for (int i = 1; i < left.size(); i++) {
                if (distance(left.get(i)) < distance(left.get(best))) {
                    best = i;
                }
            }
            closest[found] = left.remove(best);
        }
        return closest;
    }

    private static int distance(int[] point) {
        return point[0] * point[0] + point[1] * point[1];
    }
}
