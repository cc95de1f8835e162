class Solution {
public:
    long long maxSubArray(vector<int>& nums) {
        long long best = nums[0];
        for (int start = 0; start < ssize(nums); start++) {
            long long total = 0;
            for (int end = start; end < ssize(nums); end++) {
                total += nums[end];
                best = max(best, total);
            }
        }
        return best;
    }
};
