class Solution {
public:
    vector<int> twoSum(vector<int>& nums, int target) {
        for (int i = 0; i < ssize(nums); i++) {
            for (int j = i + 1; j < ssize(nums); j++) {
                if ((long long) nums[i] + nums[j] == target) {
                    return {i, j};
                }
            }
        }
        return {};
    }
};
