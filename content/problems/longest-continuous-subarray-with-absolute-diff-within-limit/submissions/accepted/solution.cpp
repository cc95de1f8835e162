class Solution {
public:
    int longestSubarray(vector<int>& nums, int limit) {
        deque<int> highs; // largest first
        deque<int> lows; // smallest first
        int longest = 1;
        int left = 0;
        for (int right = 0; right < ssize(nums); right++) {
            int value = nums[right];
            while (!highs.empty() && highs.back() < value) {
                highs.pop_back();
            }
            while (!lows.empty() && lows.back() > value) {
                lows.pop_back();
            }
            highs.push_back(value);
            lows.push_back(value);
            while (highs.front() - lows.front() > limit) {
                if (highs.front() == nums[left]) {
                    highs.pop_front();
                }
                if (lows.front() == nums[left]) {
                    lows.pop_front();
                }
                left++;
            }
            longest = max(longest, right - left + 1);
        }
        return longest;
    }
};
