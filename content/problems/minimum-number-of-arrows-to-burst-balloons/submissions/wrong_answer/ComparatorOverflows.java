import java.util.Arrays;

// Wrong: compares coordinates by subtracting them, which overflows and breaks the sort.
class Solution {
    int findMinArrowShots(int[][] points) {
        Arrays.sort(points, (a, b) -> a[1] - b[1]);
        int arrows = 1;
        int last = points[0][1];
        for (int[] balloon : points) {
            if (balloon[0] > last) {
                arrows++;
                last = balloon[1];
            }
        }
        return arrows;
    }
}
