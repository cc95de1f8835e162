class Solution {
public:
    int minSubArrayLen(int target, vector<int>& nums) {
        int shortest = INT_MAX;
        int sum = 0;
        int left = 0;
        for (int right = 0; right < ssize(nums); right++) {
            sum += nums[right];
            while (sum >= target) {
                shortest = min(shortest, right - left + 1);
                sum -= nums[left++];
            }
        }
        return shortest == INT_MAX ? 0 : shortest;
    }
};
