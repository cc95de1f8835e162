class Solution {
public:
    int longestConsecutive(vector<int>& nums) {
        int longest = 0;
        for (long long num : nums) { // long long, so that num + length can't overflow
            int length = 0;
            while (ranges::contains(nums, num + length)) { // scans the vector
                length++;
            }
            longest = max(longest, length);
        }
        return longest;
    }
};
