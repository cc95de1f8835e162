class Solution {
public:
    int lengthOfLIS(vector<int>& nums) {
        // length[i]: the longest increasing subsequence that ends at index i
        vector<int> length(nums.size());
        for (int i = 0; i < ssize(nums); i++) {
            int before = 0;
            for (int j = 0; j < i; j++) {
                if (nums[j] < nums[i]) {
                    before = max(before, length[j]);
                }
            }
            length[i] = 1 + before;
        }
        return ranges::max(length);
    }
};
