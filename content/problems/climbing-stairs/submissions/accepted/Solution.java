class Solution {
    private static final int MODULUS = 1_000_000_007;

    int climbStairs(int stages) {
        int previous = 0; // ways to reach the previous step
        int ways = 1; // ways to reach the current step
        for (int stage = 1; stage <= stages; stage++) {
            int next = previous + ways;
            previous = ways;
            ways = stages > 45 ? next % MODULUS : next; // only the follow-up takes a remainder
        }
        return ways;
    }
}
