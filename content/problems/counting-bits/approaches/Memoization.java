class Solution {
    private Integer[] cache;

    int[] countBits(int n) {
        cache = new Integer[n + 1];
        int[] counts = new int[n + 1];
        for (int i = 0; i <= n; i++) {
            counts[i] = count(i);
        }
        return counts;
    }

    /// The number of 1 bits in i.
    private int count(int i) {
        if (i == 0) {
            return 0;
        }
        if (cache[i] == null) {
            cache[i] = count(i >> 1) + (i & 1);
        }
        return cache[i];
    }
}
