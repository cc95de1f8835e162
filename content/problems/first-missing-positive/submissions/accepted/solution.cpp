class Solution {
public:
    int firstMissingPositive(vector<int>& nums) {
        int n = ssize(nums);
        for (int i = 0; i < n; i++) {
            while (nums[i] >= 1 && nums[i] <= n && nums[nums[i] - 1] != nums[i]) {
                swap(nums[i], nums[nums[i] - 1]);
            }
        }
        for (int value = 1; value <= n; value++) {
            if (nums[value - 1] != value) {
                return value;
            }
        }
        return n + 1;
    }
};
