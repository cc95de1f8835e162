class Solution {
public:
    void merge(vector<int>& nums1, int m, vector<int>& nums2, int n) {
        int i = m; // values left in nums1 and in nums2
        int j = n;
        while (j > 0) {
            if (i > 0 && nums1[i - 1] > nums2[j - 1]) {
                i--;
                nums1[i + j] = nums1[i];
            } else {
                j--;
                nums1[i + j] = nums2[j];
            }
        }
    }
};
