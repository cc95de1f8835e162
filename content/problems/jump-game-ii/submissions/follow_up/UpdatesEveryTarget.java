import java.util.Arrays;

// Updates every index that a jump can reach: n² steps.
class Solution {
    int jump(int[] nums) {
        int[] fewest = new int[nums.length];
        Arrays.fill(fewest, 1, nums.length, nums.length);
        for (int i = 0; i < nums.length; i++) {
            for (int j = i + 1; j < nums.length && j <= i + nums[i]; j++) {
                fewest[j] = Math.min(fewest[j], fewest[i] + 1);
            }
        }
        return fewest[nums.length - 1];
    }
}
