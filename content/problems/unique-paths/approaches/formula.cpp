class Solution {
public:
    int uniquePaths(int m, int n) {
        return binomial(m + n - 2, m - 1);
    }

private:
    // The number of ways to choose k of n items.
    static long long binomial(int n, int k) {
        long long ways = 1; // 64 bits, because the product can be larger than the result
        for (int i = 1; i <= k; i++) {
            ways = ways * (n - k + i) / i; // exact: the ways to choose i of n - k + i items
        }
        return ways;
    }
};
