class Solution {
    int uniquePaths(int m, int n) {
        return (int) binomial(m + n - 2, m - 1);
    }

    /// The number of ways to choose k of n items.
    private static long binomial(int n, int k) {
        long ways = 1; // 64 bits, because the product can be larger than the result
        for (int i = 1; i <= k; i++) {
            ways = ways * (n - k + i) / i; // exact: the ways to choose i of n - k + i items
        }
        return ways;
    }
}
