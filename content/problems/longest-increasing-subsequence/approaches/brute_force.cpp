// Tries every subsequence.
class Solution {
public:
    int lengthOfLIS(vector<int>& nums) {
        return longest(nums, 0, numeric_limits<int>::min());
    }

private:
    static int longest(const vector<int>& nums, int i, int last) {
        if (i == ssize(nums)) {
            return 0;
        }
        int without = longest(nums, i + 1, last);
        if (nums[i] <= last) {
            return without;
        }
        return max(without, 1 + longest(nums, i + 1, nums[i]));
    }
};
