class Solution {
public:
    bool canJump(vector<int>& nums) {
        int goal = ssize(nums) - 1; // the nearest index that leads to the end
        for (int i = ssize(nums) - 2; i >= 0; i--) {
            if (i + nums[i] >= goal) {
                goal = i;
            }
        }
        return goal == 0;
    }
};
