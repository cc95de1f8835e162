import java.util.Arrays;

// Wrong: divides by zero when it tries 0 as the square root.
class Solution {
    long[] squareRoots(long[] values) {
        return Arrays.stream(values).map(Solution::squareRoot).toArray();
    }

    private static long squareRoot(long value) {
        long low = 0;
        long high = value;
        while (low <= high) {
            long mid = low + (high - low) / 2;
            if (mid <= value / mid) {
                low = mid + 1;
            } else {
                high = mid - 1;
            }
        }
        return high;
    }
}
