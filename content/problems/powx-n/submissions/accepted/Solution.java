class Solution {
    double myPow(double x, int n) {
        double base = n < 0 ? 1 / x : x;
        long exponent = Math.abs((long) n); // the smallest int has no positive counterpart
        double result = 1;
        while (exponent > 0) {
            if (exponent % 2 == 1) {
                result *= base;
            }
            base *= base;
            exponent /= 2;
        }
        return result;
    }
}
