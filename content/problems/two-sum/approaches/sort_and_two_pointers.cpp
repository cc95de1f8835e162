class Solution {
public:
    vector<int> twoSum(vector<int>& nums, int target) {
        vector<int> indices(nums.size());
        iota(indices.begin(), indices.end(), 0);
        sort(indices.begin(), indices.end(), [&](int i, int j) { return nums[i] < nums[j]; });
        int left = 0;
        int right = nums.size() - 1;
        while (left < right) {
            int i = indices[left];
            int j = indices[right];
            long long total = (long long) nums[i] + nums[j];
            if (total < target) {
                left++;
            } else if (total > target) {
                right--;
            } else {
                return {min(i, j), max(i, j)};
            }
        }
        return {};
    }
};
