class Solution {
public:
    long long mySqrt(long long x) {
        // The smallest number whose square doesn't fit into a long long.
        constexpr long long TOO_LARGE = 3'037'000'500;
        long long low = 0; // invariant: low * low <= x
        long long high = TOO_LARGE; // invariant: high * high > x
        while (high - low > 1) {
            long long mid = (low + high) / 2;
            if (mid * mid <= x) {
                low = mid;
            } else {
                high = mid;
            }
        }
        return low;
    }
};
