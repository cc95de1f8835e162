class Solution {
    double myPow(double x, int n) {
        double base = n < 0 ? 1 / x : x;
        double result = 1;
        for (long left = Math.abs((long) n); left > 0; left--) {
            result *= base;
        }
        return result;
    }
}
