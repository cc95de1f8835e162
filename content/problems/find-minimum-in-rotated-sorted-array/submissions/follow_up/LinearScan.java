// Follow-up: looks at every value.
class Solution {
    int findMin(int[] nums) {
        int least = nums[0];
        for (int value : nums) {
            least = Math.min(least, value);
        }
        return least;
    }
}
