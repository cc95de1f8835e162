class Solution {
    private static final int MODULUS = 1_000_000_007;

    int climbStairs(int n) {
        int[] ways = new int[n + 1]; // ways[step]: the number of ways to reach this step
        ways[0] = 1;
        ways[1] = 1;
        for (int step = 2; step <= n; step++) {
            int count = ways[step - 1] + ways[step - 2];
            ways[step] = n > 45 ? count % MODULUS : count; // only the follow-up takes a remainder
        }
        return ways[n];
    }
}
