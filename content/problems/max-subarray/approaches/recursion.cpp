class Solution {
public:
    long long maxSubArray(vector<int>& nums) {
        long long best = nums[0];
        for (int i = 0; i < ssize(nums); i++) {
            best = max(best, ending(nums, i));
        }
        return best;
    }

private:
    // The largest sum of a subarray that ends at index i.
    static long long ending(const vector<int>& nums, int i) {
        if (i == 0) {
            return nums[0];
        }
        return max<long long>(nums[i], ending(nums, i - 1) + nums[i]);
    }
};
