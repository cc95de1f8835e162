class Solution {
    long maxSubArray(int[] nums) {
        return best(nums, 0, nums.length);
    }

    /// The largest sum of a subarray within the indices from `start` to `end - 1`.
    private static long best(int[] nums, int start, int end) {
        if (end - start == 1) {
            return nums[start];
        }
        int mid = (start + end) >>> 1;

        long toTheLeft = nums[mid - 1];
        long total = 0;
        for (int i = mid - 1; i >= start; i--) {
            total += nums[i];
            toTheLeft = Math.max(toTheLeft, total);
        }

        long toTheRight = nums[mid];
        total = 0;
        for (int i = mid; i < end; i++) {
            total += nums[i];
            toTheRight = Math.max(toTheRight, total);
        }

        long inOneHalf = Math.max(best(nums, start, mid), best(nums, mid, end));
        return Math.max(inOneHalf, toTheLeft + toTheRight);
    }
}
