class Solution {
public:
    void moveZeroes(vector<int>& nums) {
        int write = 0;
        for (int value : nums) {
            if (value != 0) {
                nums[write++] = value;
            }
        }
        fill(nums.begin() + write, nums.end(), 0);
    }
};
