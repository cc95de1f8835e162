class Solution {
public:
    int findPeakElement(vector<int>& nums) {
        int low = 0;
        int high = ssize(nums) - 1;
        while (low < high) { // the range always contains a peak
            int middle = (low + high) / 2;
            if (nums[middle] < nums[middle + 1]) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
};
