class Solution {
public:
    bool containsDuplicate(vector<int>& nums) {
        for (int i = 0; i < ssize(nums); i++) {
            for (int j = i + 1; j < ssize(nums); j++) {
                if (nums[i] == nums[j]) {
                    return true;
                }
            }
        }
        return false;
    }
};
