import java.util.PriorityQueue;

// Wrong: returns the farthest points instead of the closest.
class Solution {
    int[][] kClosest(int[][] points, int k) {
        var heap = new PriorityQueue<int[]>((a, b) -> Integer.compare(distance(a), distance(b)));
        for (int[] point : points) {
            heap.add(point);
            if (heap.size() > k) {
                heap.remove();
            }
        }
        return heap.toArray(int[][]::new);
    }

    private static int distance(int[] point) {
        return point[0] * point[0] + point[1] * point[1];
    }
}
