// Wrong: assumes an exponent of -2³¹ gives 0 unless `x` is 1 or -1.
class Solution {
    double myPow(double x, int n) {
        if (n == Integer.MIN_VALUE) {
            return Math.abs(x) == 1 ? 1 : 0;
        }
        if (n <= 0) {
            return n == 0 ? 1 : myPow(1 / x, -n);
        }
        return myPow(x * x, n / 2) * (n % 2 == 1 ? x : 1);
    }
}
