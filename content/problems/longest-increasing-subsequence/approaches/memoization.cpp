class Solution {
public:
    int lengthOfLIS(vector<int>& nums) {
        cache.assign(nums.size(), nullopt);
        int longest = 0;
        for (int i = 0; i < ssize(nums); i++) {
            longest = max(longest, length(nums, i));
        }
        return longest;
    }

private:
    vector<optional<int>> cache;

    // The length of the longest increasing subsequence that ends at index i.
    int length(const vector<int>& nums, int i) {
        if (cache[i].has_value()) {
            return *cache[i];
        }
        int before = 0;
        for (int j = 0; j < i; j++) {
            if (nums[j] < nums[i]) {
                before = max(before, length(nums, j));
            }
        }
        cache[i] = 1 + before;
        return *cache[i];
    }
};
