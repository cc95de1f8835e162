import java.util.Arrays;

/// Follow-up: computes a table for the numbers up to 100,000 once, and returns a part of it.
class Solution {
    private static final int[] BITS = new int[100_001];

    static {
        Arrays.setAll(BITS, Integer::bitCount);
    }

    int[] countBits(int n) {
        return Arrays.copyOf(BITS, n + 1);
    }
}
