import java.util.HashMap;

// Wrong: treats 0.0 and -0.0 as different slopes, which splits a horizontal line in two.
class Solution {
    int maxPoints(int[][] points) {
        int best = 1;
        for (int i = 0; i < points.length; i++) {
            var counts = new HashMap<Double, Integer>();
            for (int j = i + 1; j < points.length; j++) {
                double dx = points[j][0] - points[i][0];
                double dy = points[j][1] - points[i][1];
                double slope = dx == 0 ? Double.POSITIVE_INFINITY : dy / dx;
                best = Math.max(best, counts.merge(slope, 1, Integer::sum) + 1);
            }
        }
        return best;
    }
}
