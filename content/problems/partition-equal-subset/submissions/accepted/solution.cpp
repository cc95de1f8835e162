class Solution {
public:
    bool canPartition(vector<int>& nums) {
        int total = accumulate(nums.begin(), nums.end(), 0);
        if (total % 2 != 0) {
            return false;
        }
        vector<char> reachable(total / 2 + 1);
        reachable[0] = true;
        for (int num : nums) {
            // Go down, so that each number is used at most once.
            for (int sum = total / 2; sum >= num; sum--) {
                reachable[sum] |= reachable[sum - num];
            }
        }
        return reachable[total / 2];
    }
};
