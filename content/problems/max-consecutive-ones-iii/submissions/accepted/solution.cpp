class Solution {
public:
    int longestOnes(vector<int>& nums, int k) {
        int longest = 0;
        int zeros = 0;
        int left = 0;
        for (int right = 0; right < ssize(nums); right++) {
            if (nums[right] == 0) {
                zeros++;
            }
            while (zeros > k) {
                if (nums[left] == 0) {
                    zeros--;
                }
                left++;
            }
            longest = max(longest, right - left + 1);
        }
        return longest;
    }
};
