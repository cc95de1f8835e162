// Wrong: keeps only the lowest bit of each count, so every element is 0 or 1.
class Solution {
    int[] countBits(int n) {
        int[] counts = new int[n + 1];
        for (int i = 1; i <= n; i++) {
            counts[i] = counts[i >> 1] + i & 1;
        }
        return counts;
    }
}
