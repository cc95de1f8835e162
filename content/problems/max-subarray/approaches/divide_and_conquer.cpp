class Solution {
public:
    long long maxSubArray(vector<int>& nums) {
        return best(nums, 0, nums.size());
    }

private:
    // The largest sum of a subarray within the indices from `start` to `end - 1`.
    static long long best(const vector<int>& nums, int start, int end) {
        if (end - start == 1) {
            return nums[start];
        }
        int mid = start + (end - start) / 2;

        long long toTheLeft = nums[mid - 1];
        long long total = 0;
        for (int i = mid - 1; i >= start; i--) {
            total += nums[i];
            toTheLeft = max(toTheLeft, total);
        }

        long long toTheRight = nums[mid];
        total = 0;
        for (int i = mid; i < end; i++) {
            total += nums[i];
            toTheRight = max(toTheRight, total);
        }

        return max({best(nums, start, mid), best(nums, mid, end), toTheLeft + toTheRight});
    }
};
