class Solution {
public:
    long long rob(vector<int>& nums) {
        vector<long long> best(nums.size() + 1); // best[i]: the best total for the first i houses
        best[1] = nums[0];
        for (int i = 2; i <= ssize(nums); i++) {
            best[i] = max(best[i - 1], best[i - 2] + nums[i - 1]);
        }
        return best.back();
    }
};
