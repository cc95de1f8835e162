// Wrong: returns 1 when `n` is -2³¹, whose absolute value overflows a 32-bit integer.
class Solution {
    double myPow(double x, int n) {
        double base = n < 0 ? 1 / x : x;
        double result = 1;
        for (int exponent = Math.abs(n); exponent > 0; exponent /= 2) {
            if (exponent % 2 == 1) {
                result *= base;
            }
            base *= base;
        }
        return result;
    }
}
