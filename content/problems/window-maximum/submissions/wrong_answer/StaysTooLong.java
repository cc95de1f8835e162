import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: keeps each element in the window one step too long.
class Solution {
    int[] maxSlidingWindow(int[] nums, int k) {
        int[] maximums = new int[nums.length - k + 1];
        Deque<Integer> candidates = new ArrayDeque<>();
        for (int i = 0; i < nums.length; i++) {
            while (!candidates.isEmpty() && nums[candidates.getLast()] <= nums[i]) {
                candidates.removeLast();
            }
            candidates.addLast(i);
            if (candidates.getFirst() < i - k) {
                candidates.removeFirst();
            }
            if (i >= k - 1) {
                maximums[i - k + 1] = nums[candidates.getFirst()];
            }
        }
        return maximums;
    }
}
