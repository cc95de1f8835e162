class Solution {
public:
    double findMedianSortedArrays(vector<int>& nums1, vector<int>& nums2) {
        if (nums1.size() > nums2.size()) {
            return findMedianSortedArrays(nums2, nums1);
        }
        int total = ssize(nums1) + ssize(nums2);
        int half = total / 2;
        int low = 0;
        int high = ssize(nums1);
        while (low < high) {
            int i = (low + high) / 2;
            if (nums1[i] < nums2[half - i - 1]) {
                low = i + 1;
            } else {
                high = i;
            }
        }
        double upper = min(at(nums1, low), at(nums2, half - low));
        double lower = max(at(nums1, low - 1), at(nums2, half - low - 1));
        return total % 2 == 1 ? upper : (lower + upper) / 2;
    }

private:
    // Continues the array with infinity in both directions.
    static int at(const vector<int>& nums, int i) {
        return i < 0 ? INT_MIN : i < ssize(nums) ? nums[i] : INT_MAX;
    }
};
