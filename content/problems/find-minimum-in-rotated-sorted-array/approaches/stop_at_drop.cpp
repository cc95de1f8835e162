class Solution {
public:
    int findMin(vector<int>& nums) {
        for (int i = 1; i < ssize(nums); i++) {
            if (nums[i] < nums[i - 1]) {
                return nums[i];
            }
        }
        return nums[0];
    }
};
