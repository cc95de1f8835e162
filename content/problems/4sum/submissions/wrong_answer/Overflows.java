import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;

// Wrong: adds the four values as 32-bit integers, so the sum can overflow.
class Solution {
    List<List<Integer>> fourSum(int[] nums, int target) {
        Arrays.sort(nums);
        var found = new HashSet<List<Integer>>();
        for (int a = 0; a < nums.length; a++) {
            for (int b = a + 1; b < nums.length; b++) {
                int left = b + 1;
                int right = nums.length - 1;
                while (left < right) {
                    long sum = nums[a] + nums[b] + nums[left] + nums[right];
                    if (sum < target) {
                        left++;
                    } else if (sum > target) {
                        right--;
                    } else {
                        found.add(List.of(nums[a], nums[b], nums[left++], nums[right--]));
                    }
                }
            }
        }
        return new ArrayList<>(found);
    }
}
