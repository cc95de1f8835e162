class Solution {
public:
    int findLength(vector<int>& nums1, vector<int>& nums2) {
        vector<int> run(nums2.size() + 1); // run[j]: the match that ends at nums2[j - 1]
        int longest = 0;
        for (int value : nums1) {
            for (int j = ssize(nums2); j > 0; j--) {
                run[j] = value == nums2[j - 1] ? run[j - 1] + 1 : 0;
                longest = max(longest, run[j]);
            }
        }
        return longest;
    }
};
