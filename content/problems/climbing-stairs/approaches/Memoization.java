import java.util.HashMap;
import java.util.Map;

class Solution {
    private static final int MODULUS = 1_000_000_007;

    private final Map<Integer, Integer> cache = new HashMap<>();

    int climbStairs(int n) {
        return ways(n, n);
    }

    /// The number of ways to reach this step, on a staircase with `n` steps.
    private int ways(int step, int n) {
        if (step <= 1) {
            return 1;
        }
        if (!cache.containsKey(step)) {
            int count = ways(step - 1, n) + ways(step - 2, n);
            // Only the follow-up takes a remainder.
            cache.put(step, n > 45 ? count % MODULUS : count);
        }
        return cache.get(step);
    }
}
