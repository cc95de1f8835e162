class Solution {
public:
    double myPow(double x, int n) {
        double base = n < 0 ? 1 / x : x;
        double result = 1;
        // 64 bits, because the smallest int has no positive counterpart.
        for (long long exponent = llabs(n); exponent > 0; exponent /= 2) {
            if (exponent % 2 == 1) {
                result *= base;
            }
            base *= base;
        }
        return result;
    }
};
