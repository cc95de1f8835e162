class Solution {
public:
    int longestConsecutive(vector<int>& nums) {
        vector<int> sorted = nums;
        ranges::sort(sorted);
        int longest = 0;
        int length = 0;
        for (int i = 0; i < ssize(sorted); i++) {
            if (i > 0 && sorted[i] == sorted[i - 1]) {
                continue;
            }
            bool isNext = i > 0 && sorted[i] - 1 == sorted[i - 1];
            length = isNext ? length + 1 : 1;
            longest = max(longest, length);
        }
        return longest;
    }
};
