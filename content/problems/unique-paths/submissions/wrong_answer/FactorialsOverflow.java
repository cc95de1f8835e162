// Wrong: computes factorials that overflow 64 bits.
class Solution {
    int uniquePaths(int m, int columns) {
        return (int) (factorial(m + columns - 2) / factorial(m - 1) / factorial(columns - 1));
    }

    private static long factorial(int n) {
        long product = 1;
        for (int i = 2; i <= n; i++) {
            product *= i;
        }
        return product == 0 ? 1 : product; // 66! is 0 in 64 bits
    }
}
