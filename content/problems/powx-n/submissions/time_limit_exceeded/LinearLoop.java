// Too slow: multiplies n times, and its shortcuts don't help if x is close to 1.
class Solution {
    double myPow(double x, int n) {
        if (Math.abs(x) == 1) {
            return n % 2 == 0 ? 1 : x;
        }
        double base = n < 0 ? 1 / x : x;
        double result = 1;
        for (long left = Math.abs((long) n); left > 0 && result != 0; left--) {
            result *= base;
        }
        return result;
    }
}
