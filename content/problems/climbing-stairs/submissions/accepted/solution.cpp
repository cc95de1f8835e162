class Solution {
public:
    int countWays(int stages) {
        const int modulus = 1'000'000'007;
        int previous = 0; // ways to reach the previous step
        int ways = 1; // ways to reach the current step
        for (int stage = 1; stage <= stages; stage++) {
            int next = (previous + ways) % modulus;
            previous = ways;
            ways = next;
        }
        return ways;
    }
};
