class Solution {
public:
    int lengthOfLIS(vector<int>& nums) {
        int longest = 0;
        for (int i = 0; i < ssize(nums); i++) {
            longest = max(longest, length(nums, i));
        }
        return longest;
    }

private:
    // The length of the longest increasing subsequence that ends at index i.
    static int length(const vector<int>& nums, int i) {
        int before = 0;
        for (int j = 0; j < i; j++) {
            if (nums[j] < nums[i]) {
                before = max(before, length(nums, j));
            }
        }
        return 1 + before;
    }
};
