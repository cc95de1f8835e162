class Solution {
public:
    int climbStairs(int n) {
        return ways(n, n);
    }

private:
    static constexpr int modulus = 1'000'000'007;

    unordered_map<int, int> cache;

    // The number of ways to reach this step, on a staircase with `n` steps.
    int ways(int step, int n) {
        if (step <= 1) {
            return 1;
        }
        if (!cache.contains(step)) {
            int count = ways(step - 1, n) + ways(step - 2, n);
            cache[step] = n > 45 ? count % modulus : count; // only the follow-up takes a remainder
        }
        return cache[step];
    }
};
