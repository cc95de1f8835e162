class Solution {
public:
    double findMaxAverage(vector<int>& nums, int k) {
        int sum = accumulate(nums.begin(), nums.begin() + k, 0);
        int best = sum;
        for (int i = k; i < ssize(nums); i++) {
            sum += nums[i] - nums[i - k]; // slide the window by one
            best = max(best, sum);
        }
        return (double) best / k;
    }
};
