// Wrong: computes the factorial in a 64-bit integer, which overflows at `21!`.
class Solution {
    int trailingZeroes(int n) {
        long product = 1;
        for (int factor = n; factor > 1; factor--) {
            product *= factor;
        }
        int zeros = 0;
        while (product != 0 && product % 10 == 0) {
            product /= 10;
            zeros++;
        }
        return zeros;
    }
}
