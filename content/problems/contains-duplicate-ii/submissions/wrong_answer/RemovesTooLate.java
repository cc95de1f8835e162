import java.util.HashSet;

// Wrong: accepts duplicates that are `k + 1` apart.
class Solution {
    boolean containsNearbyDuplicate(int[] nums, int k) {
        var window = new HashSet<Integer>();
        for (int i = 0; i < nums.length; i++) {
            if (!window.add(nums[i])) {
                return true;
            }
            if (i > k) {
                window.remove(nums[i - k - 1]);
            }
        }
        return false;
    }
}
