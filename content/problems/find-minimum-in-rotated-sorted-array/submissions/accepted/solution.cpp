class Solution {
public:
    int findMin(vector<int>& nums) {
        int low = 0;
        int high = nums.size();
        while (low < high) {
            int mid = low + (high - low) / 2;
            if (nums[mid] > nums.back()) {
                low = mid + 1;
            } else {
                high = mid; // may be the minimum
            }
        }
        return nums[low];
    }
};
