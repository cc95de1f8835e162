class Solution {
public:
    int longestConsecutive(vector<int>& nums) {
        // long long, so that num + 1 can't overflow.
        unordered_set<long long> received(nums.begin(), nums.end());
        int longest = 0;
        for (long long num : received) {
            if (!received.contains(num - 1)) {
                int length = 1;
                while (received.contains(num + length)) {
                    length++;
                }
                longest = max(longest, length);
            }
        }
        return longest;
    }
};
