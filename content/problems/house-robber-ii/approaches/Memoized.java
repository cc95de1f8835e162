import java.util.HashMap;
import java.util.Map;

class Solution {
    private record Line(int start, int end) {}

    private final Map<Line, Integer> cache = new HashMap<>();

    int rob(int[] nums) {
        int n = nums.length;
        return n == 1 ? nums[0] : Math.max(best(nums, 0, n - 1), best(nums, 1, n));
    }

    /// The best total for the houses from `i` to `end - 1`, if they stood in a line.
    private int best(int[] nums, int i, int end) {
        if (i >= end) {
            return 0;
        }
        Line line = new Line(i, end);
        if (!cache.containsKey(line)) {
            cache.put(line, Math.max(best(nums, i + 1, end), nums[i] + best(nums, i + 2, end)));
        }
        return cache.get(line);
    }
}
