class Solution {
public:
    int jump(vector<int>& nums) {
        int jumps = 0;
        int end = 0; // the last index that this many jumps can reach
        int farthest = 0;
        for (int i = 0; i < ssize(nums) - 1; i++) {
            farthest = max(farthest, i + nums[i]);
            if (i == end) {
                jumps++;
                end = farthest;
            }
        }
        return jumps;
    }
};
