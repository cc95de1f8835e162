import java.util.Arrays;

// Wrong: assumes the largest results come from the ends of `nums`, even when `a` is negative.
class Solution {
    int[] sortTransformedArray(int[] nums, int a, int b, int c) {
        int n = nums.length;
        int[] values = Arrays.stream(nums).map(x -> a * x * x + b * x + c).toArray();
        int[] result = new int[n];
        int left = 0;
        int right = n - 1;
        for (int i = 0; i < n; i++) {
            int taken;
            if (a != 0) {
                taken = Math.max(values[left], values[right]);
                result[n - 1 - i] = taken;
            } else {
                taken = Math.min(values[left], values[right]);
                result[i] = taken;
            }
            if (taken == values[left]) {
                left++;
            } else {
                right--;
            }
        }
        return result;
    }
}
