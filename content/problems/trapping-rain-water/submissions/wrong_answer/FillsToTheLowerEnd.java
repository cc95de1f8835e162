import java.util.Arrays;

// Wrong: fills everything to the height of the lower end, ignoring taller columns in between.
class Solution {
    long trap(int[] heights) {
        int level = Math.min(heights[0], heights[heights.length - 1]);
        return Arrays.stream(heights).mapToLong(height -> Math.max(0, level - height)).sum();
    }
}
