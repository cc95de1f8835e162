class Solution {
public:
    long long maxSubArray(vector<int>& nums) {
        // The largest sum of a subarray that ends at each index.
        vector<long long> ending(nums.size());
        ending[0] = nums[0];
        for (int i = 1; i < ssize(nums); i++) {
            ending[i] = max<long long>(nums[i], ending[i - 1] + nums[i]);
        }
        return ranges::max(ending);
    }
};
