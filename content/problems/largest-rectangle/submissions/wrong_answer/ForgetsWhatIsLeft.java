import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: misses rectangles that extend to the last bar.
class Solution {
    long largestRectangleArea(int[] heights) {
        long largest = 0;
        Deque<Integer> open = new ArrayDeque<>();
        for (int slot = 0; slot < heights.length; slot++) {
            while (!open.isEmpty() && heights[open.peek()] >= heights[slot]) {
                int height = heights[open.pop()];
                int left = open.isEmpty() ? -1 : open.peek();
                largest = Math.max(largest, (long) height * (slot - left - 1));
            }
            open.push(slot);
        }
        return largest;
    }
}
