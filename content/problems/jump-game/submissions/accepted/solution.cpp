class Solution {
public:
    bool canJump(vector<int>& nums) {
        int farthest = 0;
        for (int i = 0; i <= farthest; i++) {
            farthest = max(farthest, i + nums[i]);
            if (farthest >= ssize(nums) - 1) {
                return true;
            }
        }
        return false;
    }
};
