class Solution {
public:
    bool canJump(vector<int>& nums) {
        int last = ssize(nums) - 1;
        vector<bool> reachesEnd(nums.size()); // whether you can get from each index to the last one
        reachesEnd[last] = true;
        for (int i = last - 1; i >= 0; i--) {
            for (int j = i + 1; j <= min(i + nums[i], last); j++) {
                if (reachesEnd[j]) {
                    reachesEnd[i] = true;
                    break;
                }
            }
        }
        return reachesEnd[0];
    }
};
