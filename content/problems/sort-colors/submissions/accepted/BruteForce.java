import java.util.Arrays;

class Solution {
    void sortColors(int[] nums) {
        Arrays.sort(nums);
    }
}
