import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: forgets the maximum when one copy leaves the window, although another copy is still
// inside.
class Solution {
    int[] maxSlidingWindow(int[] nums, int k) {
        int[] maximums = new int[nums.length - k + 1];
        Deque<Integer> values = new ArrayDeque<>();
        for (int i = 0; i < nums.length; i++) {
            if (i >= k && !values.isEmpty() && values.getFirst() == nums[i - k]) {
                values.removeFirst();
            }
            while (!values.isEmpty() && values.getLast() <= nums[i]) {
                values.removeLast();
            }
            values.addLast(nums[i]);
            if (i >= k - 1) {
                maximums[i - k + 1] = values.getFirst();
            }
        }
        return maximums;
    }
}
