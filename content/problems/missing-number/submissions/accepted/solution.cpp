class Solution {
public:
    int missingNumber(vector<int>& nums) {
        int missing = nums.size(); // the indices cover 0 to n - 1
        for (int i = 0; i < ssize(nums); i++) {
            missing ^= i ^ nums[i];
        }
        return missing;
    }
};
