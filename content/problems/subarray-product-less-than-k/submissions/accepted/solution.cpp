class Solution {
public:
    int numSubarrayProductLessThanK(vector<int>& nums, int k) {
        int count = 0;
        int product = 1;
        int left = 0;
        for (int right = 0; right < ssize(nums); right++) {
            product *= nums[right];
            while (left <= right && product >= k) {
                product /= nums[left++];
            }
            count += right - left + 1; // the subarrays that end at right
        }
        return count;
    }
};
