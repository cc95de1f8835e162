class Solution {
public:
    int climbStairs(int n) {
        const int modulus = 1'000'000'007;
        vector<int> ways(n + 1, 1); // ways[step]: the number of ways to reach this step
        for (int step = 2; step <= n; step++) {
            int count = ways[step - 1] + ways[step - 2];
            ways[step] = n > 45 ? count % modulus : count; // only the follow-up takes a remainder
        }
        return ways[n];
    }
};
