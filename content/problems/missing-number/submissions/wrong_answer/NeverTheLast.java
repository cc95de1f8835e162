import java.util.Arrays;

// Wrong: returns 0 when the missing number is n.
class Solution {
    int missingNumber(int[] nums) {
        Arrays.sort(nums);
        for (int i = 0; i < nums.length; i++) {
            if (nums[i] != i) {
                return i;
            }
        }
        return 0;
    }
}
