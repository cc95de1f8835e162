class Solution {
public:
    int findTargetSumWays(vector<int>& nums, int target) {
        // Twice the sum of the positive numbers.
        int twice = accumulate(nums.begin(), nums.end(), 0) + target;
        if (twice < 0 || twice % 2 == 1) {
            return 0;
        }
        vector<int> ways(twice / 2 + 1);
        ways[0] = 1;
        for (int num : nums) {
            for (int sum = twice / 2; sum >= num; sum--) {
                ways[sum] += ways[sum - num];
            }
        }
        return ways[twice / 2];
    }
};
