class Solution {
public:
    int maxProduct(vector<int>& nums) {
        int largest = nums[0]; // of all subarrays that end at i
        int smallest = nums[0];
        int best = nums[0];
        for (int i = 1; i < ssize(nums); i++) {
            int one = largest * nums[i];
            int other = smallest * nums[i];
            largest = max({nums[i], one, other});
            smallest = min({nums[i], one, other});
            best = max(best, largest);
        }
        return best;
    }
};
