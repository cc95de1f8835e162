class Solution {
    int[] countBits(int n) {
        int[] counts = new int[n + 1];
        for (int i = 0; i <= n; i++) {
            counts[i] = count(i);
        }
        return counts;
    }

    /// The number of 1 bits in i.
    private static int count(int i) {
        if (i == 0) {
            return 0;
        }
        return count(i >> 1) + (i & 1);
    }
}
